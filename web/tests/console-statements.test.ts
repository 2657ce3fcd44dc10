// @vitest-environment happy-dom
/** The console promises and offers only what can happen. */
import { flushSync, mount, unmount } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { SessionView } from '$lib/api/types';
import type { MediaRoom } from '$lib/media/room.svelte';
import { barOf } from '$features/meeting/console/bar';
import { choicesOf } from '$features/meeting/console/choices';
import { speakerLabels } from '$features/meeting/console/labels';
import PersonTile from '$features/meeting/stage/PersonTile.svelte';
import { layout } from '$features/meeting/stage/layout';
import { lostVoice } from '$features/meeting/stage/lost-voice.svelte';
import Notice from '$features/meeting/console/panels/Notice.svelte';
import Warnings from '$features/meeting/console/Warnings.svelte';
import { ConsoleController } from '$features/session/console/controller.svelte';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { act, closedView, discussionView, oneRoomView } from './views';

function controllerOf(view: SessionView) {
  return new ConsoleController({ view, give: vi.fn(), now: () => Date.parse(view.now) });
}

test.each([true, false])('asks for pairing only if it is needed: %s', (needsPairing) => {
  const link = { needs_pairing: needsPairing, upper_committee_connected: false };
  const running = controllerOf({ ...discussionView(), ...link });
  const delivery = { ...closedView().delivery, state: 'sealed' as const, receipt: null };
  const closed = controllerOf({ ...closedView(), ...link, delivery });
  const banner = document.createElement('div');
  const panel = document.createElement('div');
  const live = { outbox: { refusals: [] } } as unknown as LiveSession;
  const props = { controller: running, live, media: null };
  const warnings = mount(Warnings, { target: banner, props });
  const notice = mount(Notice, { target: panel, props: { controller: closed } });
  onTestFinished(async () => {
    await unmount(warnings);
    await unmount(notice);
  });
  for (const { textContent } of [banner, panel]) {
    expect(/người quản trị cần ghép/i.test(textContent)).toBe(needsPairing);
    expect(/tự gửi|tự động/.test(textContent)).toBe(!needsPairing);
  }
});

test.each([
  ['voice_not_recorded', true],
  ['recorder_silent', false],
  ['recorder_disk_full', false],
])('offers to unmute only if that lifts the block: %s', (code, isOffered) => {
  const view = oneRoomView();
  view.next.blocked = { code, reason: '', arithmetic: '', remedy: '' };
  const media = { state: 'on', publisher: { microphone: false } } as MediaRoom;
  const choices = choicesOf(controllerOf(view), barOf(view), media);
  expect(choices.some((choice) => choice?.button === 'Bật tiếng')).toBe(isOffered);
});

test('a speaker who dropped is not said to speak, and the bar does not urge ending the turn', () => {
  const view = discussionView();
  const dropped = { place: 'remote', connected: false, attendance: 'dropped' } as const;
  view.people = view.people.map((person) => ({ ...person, ...dropped }));
  view.next.first = act('end_floor');
  const tile = document.createElement('div');
  const props = { view, spot: layout(view, []).large!, as: 'large' as const };
  const shown = mount(PersonTile, { target: tile, props });
  onTestFinished(() => unmount(shown));
  expect(tile.textContent).toContain('Chưa nghe thấy');
  expect(barOf(view).main).toBeNull();
  expect(speakerLabels(controllerOf(view))?.head).toMatch(/^Chờ .* kết nối lại$/);
});

test.each([
  [false, 'Chưa nghe thấy'],
  [true, 'Đang phát biểu'],
])('a speaker without a picture here, sending sound: %s, is shown as "%s"', (microphone, label) => {
  const view = discussionView();
  const remote = { place: 'remote', connected: true, attendance: 'present', microphone } as const;
  view.people = view.people.map((person) => ({ ...person, ...remote }));
  const tile = document.createElement('div');
  const props = { view, spot: layout(view, []).large!, as: 'large' as const };
  const shown = mount(PersonTile, { target: tile, props });
  onTestFinished(() => unmount(shown));
  expect(tile.textContent).toContain(label);

  lostVoice.person = view.floor!.person;
  onTestFinished(() => void (lostVoice.person = ''));
  flushSync();
  expect(tile.textContent).toContain('Chưa nghe thấy');
});
