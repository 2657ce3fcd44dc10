// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { traffic } from '$lib/api/client';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { openSessions } from '$features/session/protocol/open-sessions';
import { IdleMonitor } from '../src/frame/idle/monitor.svelte';

const MINUTE = 60_000;
let deadline: number;
let online: boolean;
let monitor: IdleMonitor;
let stop: () => void;

const wait = (minutes: number) => vi.advanceTimersByTimeAsync(minutes * MINUTE);
const type = () => dispatchEvent(new Event('input'));

beforeEach(async () => {
  vi.useFakeTimers();
  deadline = Date.now() + 5 * MINUTE;
  online = true;
  vi.stubGlobal('fetch', (_: string, { body }: { body: string }) => {
    if (!online) throw new TypeError('offline');
    const { idle_seconds: idle } = JSON.parse(body) as { idle_seconds: number | null };
    if (idle !== null && Date.now() < deadline) deadline = Date.now() - idle * 1000 + 5 * MINUTE;
    const state = { seconds_left: Math.max(0, deadline - Date.now()) / 1000 };
    return { ok: true, text: () => JSON.stringify(state) };
  });
  monitor = new IdleMonitor();
  stop = monitor.start();
  await monitor.report();
});

afterEach(() => {
  stop();
  traffic.files = 0;
  openSessions.clear();
  document.body.innerHTML = '';
  vi.useRealTimers();
});

test('typing just before the lock gives a whole new period', async () => {
  await wait(4.95);
  type();
  await wait(4.9);
  expect(monitor.locked).toBe(false);
  await wait(0.2);
  expect(monitor.locked).toBe(true);
});

test('it locks on waking, without a connection and despite a key press', async () => {
  online = false;
  vi.setSystemTime(Date.now() + 60 * MINUTE);
  type();
  await vi.advanceTimersByTimeAsync(1000);
  expect(monitor.locked).toBe(true);
});

const attend = (stage: string) => openSessions.add({ view: { stage } } as LiveSession);

test.each<[string, boolean, () => unknown]>([
  ['activity in another tab', false, () => (deadline += 4 * MINUTE)],
  ['an upload', false, () => traffic.files++],
  ['a running session', false, () => attend('items')],
  ['a closed session', true, () => attend('closed')],
  ['playback', false, () => (document.body.innerHTML = '<p data-in-use="true"></p>')],
  ['paused playback', true, () => (document.body.innerHTML = '<p data-in-use="false"></p>')],
])('with %s, locked is %s', async (_, locked, begin) => {
  begin();
  await wait(6);
  expect(monitor.locked).toBe(locked);
});
