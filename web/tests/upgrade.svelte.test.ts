// @vitest-environment happy-dom
import { afterEach, expect, test, vi } from 'vitest';
import { openSessions } from '../src/features/session/protocol/open-sessions';

afterEach(() => {
  vi.clearAllTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const pageOf = (build: string) => `<script type="test" src="/assets/${build}.js"></script>`;
const failLoad = () => dispatchEvent(new Event('vite:preloadError'));

test('an open vote is reloaded only for a part that the upgrade removed', async () => {
  vi.useFakeTimers();
  let build = 'old';
  document.head.innerHTML = pageOf(build);
  vi.stubGlobal('fetch', async () => ({ text: async () => pageOf(build) }));
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  // It reads its build from the page when it is imported.
  const { upgrade } = await import('../src/frame/upgrade.svelte');
  const voting = { view: { motion: { state: 'open' } }, outbox: { pending: [] }, reported: {} };
  openSessions.add(voting as never);
  $effect.root(() => upgrade.watch());

  failLoad();
  await vi.advanceTimersByTimeAsync(60_000);
  build = 'new';
  await vi.advanceTimersByTimeAsync(60_000);
  expect(reload).not.toHaveBeenCalled();

  failLoad();
  await vi.advanceTimersByTimeAsync(2000);
  expect(reload).toHaveBeenCalledOnce();
});
