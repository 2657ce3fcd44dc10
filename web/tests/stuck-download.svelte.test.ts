// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadWithRetry } from '../src/lib/browser/lazy-load';

const PAGE = '<script type="test" src="/assets/start.js"></script>';

function loadFailing(failures: number) {
  let attempts = 0;
  void loadWithRetry(async () => {
    attempts += 1;
    if (attempts > failures) return;
    dispatchEvent(new Event('vite:preloadError'));
    throw new TypeError('Failed to fetch dynamically imported module');
  });
}

test('the page reloads only if the browser does not ask again for a lost part', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.clearAllTimers());
  document.head.innerHTML = PAGE;
  vi.stubGlobal('fetch', async () => ({ text: async () => PAGE }));
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  // It reads its build from the page when it is imported.
  const { upgrade } = await import('../src/frame/upgrade.svelte');
  $effect.root(() => upgrade.watch());

  loadFailing(5);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(reload).not.toHaveBeenCalled();

  loadFailing(Infinity);
  await vi.advanceTimersByTimeAsync(40_000);
  expect(reload).toHaveBeenCalledOnce();
  expect(upgrade.offered).toBe(false);
});
