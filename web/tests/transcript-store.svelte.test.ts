// @vitest-environment happy-dom
import { flushSync } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { words } from '../mock/transcription';
import { TranscriptStore } from '../src/features/recordings/transcription/store.svelte';
import { stubServer } from './server';

const URL = '/api/sessions/s/heard';
const version = (version: number) => ({ ...words(), advice: [], version });
let destroy = () => {};

async function growing() {
  vi.useFakeTimers();
  const requests = stubServer();
  let store!: TranscriptStore;
  destroy = $effect.root(() => void (store = new TranscriptStore(() => URL, { growing: true })));
  flushSync();
  await requests[0]!.answer(version(3));
  return { store, requests };
}

afterEach(() => {
  destroy();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a poll names the version it has, and an empty response leaves the transcript', async () => {
  const { store, requests } = await growing();
  vi.advanceTimersByTime(5000);
  await requests[1]!.answer(undefined, 204);
  expect(requests.map(({ url }) => url)).toEqual([URL, `${URL}?known=3`]);
  expect([store.words?.version, store.error]).toEqual([3, '']);
});

test('a correction is not undone by a poll that began before it', async () => {
  const { store, requests } = await growing();
  const line = store.words!.lines[0]!;
  vi.advanceTimersByTime(5000);
  void store.mend(line, line.text, 'Khác');
  expect(requests[2]).toMatchObject({ method: 'PUT', url: `${URL}/lines/${line.id}` });
  await requests[2]!.answer(version(5));
  await requests[1]!.answer(version(4));
  expect(store.words?.version).toBe(5);
});
