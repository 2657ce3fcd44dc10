import { afterEach, expect, test, vi } from 'vitest';
import { loadWithRetry, noteProgress, onSlowLoad } from '../src/lib/browser/lazy-load';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a part of the page comes when the connection is back, asked for less and less often', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', { onLine: true });
  const asked: number[] = [];
  const down = 30_000;
  const begun = Date.now();
  const load = () => {
    asked.push(Date.now() - begun);
    return asked.at(-1)! < down
      ? Promise.reject(new TypeError('offline'))
      : Promise.resolve('code');
  };
  const coming = loadWithRetry(load);
  await vi.advanceTimersByTimeAsync(down + 8000);
  expect(await coming).toBe('code');
  expect(asked).toEqual([0, 500, 1500, 3500, 7500, 15_500, 23_500, 31_500]);
});

test('a page that stays unfinished says why, until all its parts are there', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', { onLine: false });
  const said: string[] = [];
  onSlowLoad((why) => said.push(why));
  const quick = loadWithRetry(() => Promise.resolve('code'));
  let arrive = (_: string) => {};
  // One part fails, another hangs on a connection that swallows everything.
  const failing = loadWithRetry(() =>
    navigator.onLine ? Promise.resolve('a') : Promise.reject(Error()),
  );
  const hanging = loadWithRetry(() => new Promise<string>((resolve) => (arrive = resolve)));
  expect(await quick).toBe('code');
  await vi.advanceTimersByTimeAsync(3000);
  expect(said).toEqual([]);
  await vi.advanceTimersByTimeAsync(3000);
  expect(said.at(-1)).toBe('offline');
  vi.stubGlobal('navigator', { onLine: true });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await failing).toBe('a');
  expect(said.at(-1)).toBe('slow');
  arrive('b');
  expect(await hanging).toBe('b');
  expect(said.at(-1)).toBe('');
  const count = said.length;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(said).toHaveLength(count);
});

test('opening the page again is advised only once nothing has arrived for half a minute', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', { onLine: true });
  const said: string[] = [];
  onSlowLoad((why) => said.push(why));
  void loadWithRetry(() => new Promise(() => {}));
  for (let step = 0; step < 6; step++) {
    await vi.advanceTimersByTimeAsync(20_000);
    noteProgress();
  }
  expect(new Set(said)).toEqual(new Set(['slow']));
  await vi.advanceTimersByTimeAsync(35_000);
  expect(said.at(-1)).toBe('away');
  noteProgress();
  await vi.advanceTimersByTimeAsync(5000);
  expect(said.at(-1)).toBe('slow');
});
