import { afterEach, expect, test, vi } from 'vitest';
import { errorCode, post } from '$lib/api/client';
import { noteProgress } from '$lib/browser/lazy-load';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const neverAnswer = (_: string, { signal }: RequestInit) =>
  new Promise((_resolve, reject) => signal!.addEventListener('abort', reject));

test.each([
  ['a quiet line', false, 20],
  ['a line that is downloading code', true, 60],
])('a POST on %s is given up in time', async (_, isDownloading, limitSeconds) => {
  vi.useFakeTimers();
  vi.stubGlobal('fetch', neverAnswer);
  let code = '';
  if (isDownloading) noteProgress();
  post('/api/sign-out').catch((error) => (code = errorCode(error)));
  let seconds = 0;
  for (; !code && seconds < 100; seconds++) await vi.advanceTimersByTimeAsync(1000);
  expect([code, seconds]).toEqual(['slow', limitSeconds]);
});
