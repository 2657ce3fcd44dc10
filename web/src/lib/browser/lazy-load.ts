/** Lazy loading of code, retried with backoff until it succeeds. */

const FIRST_MS = 500;
const LONGEST_MS = 8000;
/** Whoever looks at a page that is not whole learns why after this time. */
const PATIENCE_MS = 5000;

const late = new Set<unknown>();
type Reason = '' | 'offline' | 'away';
type Listener = (why: Reason) => void;
let reason: Reason = '';
/** The newest first. */
let listeners: Listener[] = [];

function notify(why: Reason) {
  reason = why;
  listeners.forEach((listener, older) => listener(older ? '' : why));
}

/**
 * Called with what keeps parts of the page away, and with nothing when all are there. Only the
 * newest listener gets the reason, so it shows in one place. Returns the function that removes it.
 */
export function onSlowLoad(listener: Listener) {
  listeners.unshift(listener);
  if (reason) notify(reason);
  return () => {
    listeners = listeners.filter((other) => other !== listener);
    notify(reason);
  };
}

/**
 * A part of a page, asked for until it is there: on a connection that is down for a while it comes late,
 * not never. Browsers ask anew for a module that they could not get. `quiet`: nobody waits for it yet.
 */
export async function loadWithRetry<T>(load: () => Promise<T>, quiet = false): Promise<T> {
  // By the clock, not by failures: a connection that swallows everything never says no.
  const patience = setInterval(() => {
    if (quiet) return;
    late.add(load);
    notify(navigator.onLine ? 'away' : 'offline');
  }, PATIENCE_MS);
  for (let wait = FIRST_MS; ; wait = Math.min(2 * wait, LONGEST_MS)) {
    try {
      await styles();
      const found = await load();
      clearInterval(patience);
      if (late.delete(load) && !late.size) notify('');
      return found;
    } catch {
      await new Promise((resume) => setTimeout(resume, wait));
    }
  }
}

/** Of parts. What was bundled asks for each but once, and browsers leave a failed one alone. */
const failed = new Set<HTMLLinkElement>();
globalThis.document?.addEventListener(
  'error',
  ({ target }) =>
    target instanceof HTMLLinkElement && target.rel === 'stylesheet' && failed.add(target),
  true,
);

async function styles() {
  const again = [...failed].map((link) => {
    failed.delete(link);
    const anew = link.cloneNode() as HTMLLinkElement;
    link.replaceWith(anew);
    return new Promise((resolve, reject) => {
      anew.onload = resolve;
      anew.onerror = reject;
    });
  });
  await Promise.all(again);
}
