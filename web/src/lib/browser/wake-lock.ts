/** `needs-press`: WebKit refuses a page's first request unless a press precedes it. */
export type WakeState = 'held' | 'needs-press' | 'unavailable';

/** Keeps the screen on while a session runs; browsers drop the lock whenever the page is hidden. */
export function keepAwake(changed: (state: WakeState) => void): () => void {
  let lock: WakeLockSentinel | undefined;
  let stopped = false;
  let withoutLock: WakeState = navigator.wakeLock ? 'needs-press' : 'unavailable';
  const held = () => !!lock && !lock.released;

  function report() {
    if (!stopped && !document.hidden) changed(held() ? 'held' : withoutLock);
  }

  async function ask(event?: Event) {
    if (document.hidden || held()) return;
    const granted = await navigator.wakeLock?.request('screen').catch(() => undefined);
    if (stopped || held()) return granted?.release();
    lock = granted;
    // A nearly empty battery can end the lock, or refuse it even after a press.
    lock?.addEventListener('release', report);
    if (event?.type === 'click') withoutLock = lock ? 'needs-press' : 'unavailable';
    report();
  }

  document.addEventListener('visibilitychange', ask);
  document.addEventListener('click', ask, true);
  void ask();
  return () => {
    stopped = true;
    document.removeEventListener('visibilitychange', ask);
    document.removeEventListener('click', ask, true);
    void lock?.release();
  };
}
