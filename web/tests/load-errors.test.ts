// @vitest-environment happy-dom
/** Components show why their data is missing, and leave no timer behind. */
import { mount, unmount, type Component } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { Action } from '../src/lib/state/action.svelte';
import FixityChecks from '../src/features/archive/FixityChecks.svelte';
import RoomDevices from '../src/features/meeting/console/RoomDevices.svelte';
import RecordingCopy from '../src/features/oversight/dossier/RecordingCopy.svelte';
import Films from '../src/features/recordings/playback/Films.svelte';
import { HallDevice } from '../src/features/meeting/hall/device.svelte';
import { settle, stubServer } from './server';

const base = '/api/officer/sessions/s';
const components: [string, Component<any>, object][] = [
  ['films', Films, { base, onplay() {} }],
  ["the committee's copy", RecordingCopy, { base, recording: null }],
  ['fixity checks', FixityChecks, {}],
  [
    'room devices',
    RoomDevices,
    { controller: { view: { id: 's' }, may: () => false }, action: new Action() },
  ],
];

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each(components)('%s: a failed load is shown', async (_, component, props) => {
  vi.useFakeTimers();
  const requests = stubServer();
  const shown = mount(component, { target: document.body, props });
  await settle();
  await requests[0]!.refuse('internal', 'Hệ thống gặp lỗi.', 500);
  expect(document.querySelector('[role=alert]')?.textContent).toBe('Hệ thống gặp lỗi.');
  await unmount(shown);
  vi.advanceTimersByTime(60_000);
  expect(requests).toHaveLength(1);
});

test('a hall device that was stopped does not go on asking after a late response', async () => {
  vi.useFakeTimers();
  const requests = stubServer();
  const device = new HallDevice();
  void device.token();
  device.stop();
  await requests[0]!.answer({ key: 'k', code: '', code_seconds_left: 0 });
  vi.advanceTimersByTime(60_000);
  expect(requests).toHaveLength(1);
});

test.each([
  [503, true],
  [403, false],
])('a hall device whose token fails with %i waits for the server: %s', async (status, lost) => {
  const requests = stubServer();
  const device = new HallDevice();
  const failure = expect(device.token()).rejects.toThrow();
  await requests[0]!.refuse('refused', 'Không được.', status);
  await failure;
  expect(device.lost).toBe(lost);
});
