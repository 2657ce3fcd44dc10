// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import { CHECK_MS, watchCutOff } from '$lib/media/cut-off.svelte';

test('a speaker stays cut off until a new connection has their microphone', async () => {
  vi.useFakeTimers();
  const media = $state({
    state: 'lost',
    publisher: { microphone: true, microphoneStatistics: async () => undefined },
    store: { set: () => {} },
  });
  const oncheck = vi.fn();
  onTestFinished($effect.root(() => watchCutOff(media as never, () => true, oncheck)));
  async function isCutOff() {
    await vi.advanceTimersByTimeAsync(2 * CHECK_MS);
    return oncheck.mock.lastCall![0];
  }

  expect(await isCutOff()).toBe(true);
  media.state = 'on';
  media.publisher.microphone = false;
  expect(await isCutOff()).toBe(true);
  media.publisher.microphone = true;
  expect(await isCutOff()).toBe(false);
});
