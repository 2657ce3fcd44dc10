/** Whether the page's first files came so slowly that nothing needless should follow them. */

const SLOW_MS = 2500;

export function isSlowLine(): boolean {
  const { connection } = navigator as { connection?: { saveData?: boolean } };
  const downloads = performance.getEntries() as PerformanceResourceTiming[];
  return (
    !!connection?.saveData || downloads.some((one) => one.responseEnd - one.startTime > SLOW_MS)
  );
}
