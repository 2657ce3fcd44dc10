// @vitest-environment happy-dom
import { flushSync } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { get } from '../src/lib/api/client';
import { resource } from '../src/lib/state/resource.svelte';
import { settle, stubServer, type Pending } from './server';

let requests: Pending[];
let destroy = () => {};

/** Runs `create` as a component's script would. */
function inComponent<T>(create: () => T): T {
  let made!: T;
  destroy = $effect.root(() => void (made = create()));
  flushSync();
  return made;
}
const space = () => get('/api/sessions/s/space');
const hide = (hidden: boolean) => {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(hidden);
  document.dispatchEvent(new Event('visibilitychange'));
};

beforeEach(() => {
  vi.useFakeTimers();
  requests = stubServer();
});
afterEach(() => {
  destroy();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

test('a late response or failure does not replace a newer response', async () => {
  const found = inComponent(() => resource(space));
  void found.reload();
  void found.reload();
  await requests[2]!.answer({ warning: 'new' });
  await requests[0]!.answer({ warning: 'old' });
  await requests[1]!.refuse('internal', 'Lỗi.', 500);
  expect([found.value, found.error]).toEqual([{ warning: 'new' }, '']);
});

test('a slow response is shown while a newer request is still under way', async () => {
  const found = inComponent(() => resource(space));
  void found.reload();
  await requests[0]!.answer({ warning: 'first' });
  expect(found.value).toEqual({ warning: 'first' });
});

test('the response to a change is not replaced by a request that began before it', async () => {
  const found = inComponent(() => resource(space));
  found.value = { warning: 'changed' };
  await requests[0]!.answer({ warning: 'old' });
  expect(found.value).toEqual({ warning: 'changed' });
});

test('another URL is loaded, and the response for the former is dropped', async () => {
  let id = $state('a');
  const found = inComponent(() =>
    resource(() => get(`/api/sessions/${id}/space`), { clear: true }),
  );
  await requests[0]!.answer({ warning: 'of a' });
  void found.reload();
  flushSync(() => (id = 'b'));
  await requests[1]!.answer({ warning: 'of a again' });
  expect(found.value).toBeNull();
  expect(requests[2]!.url).toBe('/api/sessions/b/space');
  await requests[2]!.answer({ warning: 'of b' });
  expect(found.value).toEqual({ warning: 'of b' });
});

test('nothing is requested until the loader has something to load', async () => {
  let wanted = $state(false);
  const found = inComponent(() => resource(() => (wanted ? space() : null)));
  await settle();
  expect([requests.length, found.value, found.error]).toEqual([0, null, '']);
  flushSync(() => (wanted = true));
  expect(requests).toHaveLength(1);
});

test('a failed poll shows its message beside the last value until one succeeds', async () => {
  const found = inComponent(() => resource(space).poll(1000));
  await requests[0]!.answer({ warning: 'first' });
  vi.advanceTimersByTime(1000);
  await requests[1]!.refuse('internal', 'Lỗi.', 500);
  expect([found.value?.warning, found.error, found.outage]).toEqual(['first', 'Lỗi.', 'Lỗi.']);
  vi.advanceTimersByTime(1000);
  await requests[2]!.answer({ warning: 'second' });
  expect([found.value?.warning, found.error]).toEqual(['second', '']);
});

test('a refusal has its code and is no outage', async () => {
  const found = inComponent(() => resource(space));
  await requests[0]!.refuse('forbidden', 'Không được.', 403);
  expect([found.code, found.error, found.outage]).toEqual(['forbidden', 'Không được.', '']);
});

test('polls do not pile up behind a slow request', () => {
  inComponent(() => resource(space).poll(1000));
  vi.advanceTimersByTime(10_000);
  expect(requests).toHaveLength(1);
});

test('polling waits while the page is hidden and catches up when it is shown', async () => {
  inComponent(() => resource(space).poll(1000));
  await requests[0]!.answer({});
  hide(true);
  vi.advanceTimersByTime(5500);
  expect(requests).toHaveLength(1);
  hide(false);
  expect(requests).toHaveLength(2);
});

test('polling goes on in a hidden page where that is asked for', async () => {
  inComponent(() => resource(space).poll(1000, { whileHidden: true }));
  await requests[0]!.answer({});
  hide(true);
  vi.advanceTimersByTime(1000);
  expect(requests).toHaveLength(2);
});

test('polling follows its condition', async () => {
  inComponent(() => {
    const found = resource(space);
    found.poll(() => found.value?.warning === 'busy' && 1000);
  });
  await requests[0]!.answer({ warning: 'busy' });
  vi.advanceTimersByTime(1000);
  await requests[1]!.answer({ warning: 'done' });
  vi.advanceTimersByTime(5000);
  expect(requests).toHaveLength(2);
});

test('when the component goes, polling stops and a late response is dropped', async () => {
  const found = inComponent(() => resource(space).poll(1000));
  destroy();
  await requests[0]!.answer({ warning: 'late' });
  vi.advanceTimersByTime(5000);
  expect([requests.length, found.value, vi.getTimerCount()]).toEqual([1, null, 0]);
});
