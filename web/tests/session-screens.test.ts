// @vitest-environment happy-dom
/** What a refused device is told, and the month's card of a session. */
import { mount, unmount } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import Foot from '../src/features/meeting/room/Foot.svelte';
import Removed from '../src/features/meeting/room/Removed.svelte';
import SessionCard from '../src/features/notebook/checklist/SessionCard.svelte';
import type { MonthSession } from '../src/lib/api/types';
import { settle, stubServer } from './server';
import { rollCallView } from './views';

let shown: object;
const heading = () => document.querySelector('h1')?.textContent.trim();

afterEach(async () => {
  await unmount(shown);
  vi.unstubAllGlobals();
});

test.each([
  [[{ id: 's', stage: 'items', removed: true }], 'Đồng chí không còn trong buổi họp này'],
  [[{ id: 's', stage: 'closed', removed: false }], 'Buổi họp đã kết thúc'],
  [[{ id: 's', stage: 'adjourned', removed: false }], 'Buổi họp đã kết thúc'],
  [[{ id: 's', stage: 'items', removed: false }], 'Máy này chưa vào được buổi họp'],
  [[], 'Máy này chưa vào được buổi họp'],
])('only the server says that somebody was removed: %j', async (sessions, title) => {
  const requests = stubServer();
  shown = mount(Removed, { target: document.body, props: { session: 's' } });
  await settle();
  expect(heading()).toBeUndefined();
  await requests.find(({ url }) => url === '/api/sessions')?.answer({ sessions });
  expect(heading()).toBe(title);
});

test.each([
  ['Trực tuyến', 'online', 'Họp trực tuyến'],
  ['Nhà văn hóa', 'hybrid', 'Nhà văn hóa, kết hợp trực tuyến'],
])('the card of a session at "%s" says its mode once', (place, mode, line) => {
  const session = { id: 's', kind: 'monthly', meets_at: '2027-01-04T12:30:00Z', place, mode };
  const props = { session: session as MonthSession, onchange: vi.fn() };
  shown = mount(SessionCard, { target: document.body, props });
  expect(document.querySelector('.place')?.textContent).toBe(line);
});

/** Shows the room's footer, and returns the check-ins that its buttons start. */
function showFoot(now: object, next: object): string[] {
  const pressed: string[] = [];
  const props = {
    live: { awaits: () => false, may: () => false },
    view: { ...rollCallView(), mode: 'hybrid', next },
    now,
    oncheckin: () => pressed.push('online'),
    oncode: () => pressed.push('room'),
  };
  shown = mount(Foot, { target: document.body, props: props as never });
  return pressed;
}

test.each([
  [{ site: 'Site', online: 'Online' }, ['Site', 'Online'], ['room', 'online']],
  [{}, ['Có mặt', 'Có mặt tại phòng họp'], ['online', 'room']],
])("a teller's first button is their site: %j", (params, labels, places) => {
  const pressed = showFoot({ kind: 'check-in' }, { others: [{ params }] });
  const buttons = [...document.querySelectorAll('button')];
  for (const button of buttons) button.click();
  expect(buttons.map((button) => button.textContent.trim())).toEqual(labels);
  expect(pressed).toEqual(places);
});

test('after the approval the footer says what the server tells this member', () => {
  showFoot({ kind: 'wait', text: 'fromServer' }, { others: [], blocked: { reason: 'Too late.' } });
  expect(document.body.textContent.trim()).toBe('Too late.');
});
