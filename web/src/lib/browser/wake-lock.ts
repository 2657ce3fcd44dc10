/** Keeps the screen on while a session runs; browsers drop the lock whenever the page is hidden. */
export function keepAwake(): () => void {
  let lock: Promise<WakeLockSentinel | void> | undefined;

  function ask() {
    if (document.visibilityState !== 'visible') return;
    // A nearly empty battery may refuse; the session goes on without.
    lock = navigator.wakeLock?.request('screen').catch(() => {});
  }

  document.addEventListener('visibilitychange', ask);
  ask();
  return () => {
    document.removeEventListener('visibilitychange', ask);
    // It may be on its way still.
    void lock?.then((held) => held?.release());
  };
}
