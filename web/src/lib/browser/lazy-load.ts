/** Lazy loading of code, retried with backoff until it succeeds. */

const FIRST_MS = 500;
const LONGEST_MS = 8000;
/** Whoever looks at a page that is not whole learns why after this time. */
const PATIENCE_MS = 5000;

/** A download counts as stalled when nothing at all has arrived for this long. */
const STALLED_MS = 30_000;

const late = new Set<unknown>();
type Reason = '' | 'offline' | 'slow' | 'away';
type Listener = (why: Reason, kilobytes: number) => void;
let reason: Reason = '';
/** The newest first. */
let listeners: Listener[] = [];

let receivedBytes = 0;
let progressedAt = 0;

/** For a download that is read as it arrives. All others are noticed when they end. */
export function noteProgress() {
  progressedAt = Date.now();
}

/** Whether some of the page's code has just arrived. */
export const isDownloadingCode = (): boolean => Date.now() - progressedAt < PATIENCE_MS;

/** Whether somebody has been waiting for a part of the page for some seconds. */
export const isAwaitingCode = (): boolean => late.size > 0;

new PerformanceObserver((ended) => {
  for (const { name, transferSize } of ended.getEntries() as PerformanceResourceTiming[]) {
    if (!transferSize || !name.includes('/assets/')) continue;
    receivedBytes += transferSize;
    noteProgress();
  }
}).observe({ type: 'resource', buffered: true });

function notify(why: Reason) {
  reason = why;
  const kilobytes = Math.round(receivedBytes / 1024);
  listeners.forEach((listener, older) => listener(older ? '' : why, kilobytes));
}

/** Only `away` advises opening the page again, which would discard a download that advances. */
function reasonOfDelay(begun: number): Reason {
  if (!navigator.onLine) return 'offline';
  return Date.now() - Math.max(begun, progressedAt) > STALLED_MS ? 'away' : 'slow';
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
 * not never. Older browsers remember a failed module, and `frame/upgrade.svelte.ts` then reloads the
 * page. `quiet`: nobody waits for it yet.
 */
export async function loadWithRetry<T>(load: () => Promise<T>, quiet = false): Promise<T> {
  const begun = Date.now();
  // By the clock, not by failures: a connection that swallows everything never says no.
  const patience = setInterval(() => {
    if (quiet) return;
    late.add(load);
    notify(reasonOfDelay(begun));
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
