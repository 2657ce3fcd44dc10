/** A reactive clock that ticks once a second while something reads it. */
import { createSubscriber } from 'svelte/reactivity';

const subscribe = createSubscriber((update) => {
  const timer = setInterval(update, 1000);
  return () => clearInterval(timer);
});

/** This device's time in milliseconds; whoever reads it is drawn again every second. */
export function reactiveNow(): number {
  subscribe();
  return Date.now();
}
