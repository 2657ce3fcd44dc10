// @vitest-environment happy-dom
/** What a refused device is told, and the month's card of a session. */
import { mount, unmount } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import Removed from '../src/features/meeting/room/Removed.svelte';
import SessionCard from '../src/features/notebook/checklist/SessionCard.svelte';
import type { MonthSession } from '../src/lib/api/types';
import { settle, stubServer } from './server';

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
