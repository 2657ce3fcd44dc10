// @vitest-environment happy-dom
/** Commands that meet a lost link: each waits in sight, or its refusal is shown. */
import { createRawSnippet, mount, unmount, type Component } from 'svelte';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { viewOf } from '../mock/scenes';
import Warnings from '$features/meeting/console/Warnings.svelte';
import RoomBanner from '$features/meeting/room/RoomBanner.svelte';
import TellerHands from '$features/meeting/sites/TellerHands.svelte';
import { ConsoleController } from '$features/session/console/controller.svelte';
import { LiveSession } from '$features/session/protocol/live.svelte';
import type { SessionView } from '$lib/api/types';
import { Action } from '$lib/state/action.svelte';
import Sheet from '$lib/ui/Sheet.svelte';
import { settle } from './server';
import { votingView } from './views';

const REFUSAL = 'Chưa được tính có mặt. Mời ghi lại.';
const offline = () => Promise.reject(new TypeError('Failed to fetch'));
const refusing = async () => Response.json({ code: 'x', message: REFUSAL }, { status: 409 });
const accepting = async () => Response.json({ seq: 7 });
const server = vi.fn<(url: string, request: RequestInit) => Promise<Response>>();

const sees = (words: string) =>
  vi.waitFor(() => expect(document.body.textContent).toContain(words));
const text = () => document.body.textContent;

function show(component: unknown, props: object) {
  const shown = mount(component as Component, { target: document.body, props });
  onTestFinished(() => unmount(shown));
}

async function press(label: string) {
  await sees(label);
  const buttons = [...document.querySelectorAll('button')];
  buttons.find((button) => button.textContent.trim() === label)!.click();
  await settle();
}

async function mark(row: number, choice: string) {
  const rows = document.querySelectorAll('[role=radiogroup]');
  const others = [...rows].filter((one) => one.getAttribute('aria-label') !== tellerName());
  others[row]!.querySelector<HTMLElement>(`[aria-label="${choice}"]`)!.click();
  await settle();
}

const tellerName = () => votingView().people.find(({ id }) => id === 'p04')!.name;

function session(view: SessionView): LiveSession {
  vi.stubGlobal('fetch', server.mockImplementation(offline));
  const live = new LiveSession('s1', 'a1');
  live.view = view;
  onTestFinished(() => live.outbox.stop());
  return live;
}

function showRoom(live: LiveSession) {
  show(RoomBanner, { live, view: live.view, media: null, action: new Action() });
}

function showConsole(live: LiveSession) {
  show(Warnings, { live, controller: new ConsoleController(live), media: null });
}

function showTeller(): LiveSession {
  const live = session(viewOf('dang-vien-ghi-gio-tay'));
  showRoom(live);
  show(TellerHands, { live });
  return live;
}

function cutOff(view: SessionView): SessionView {
  const people = view.people.map((person) => ({ ...person, attendance: 'dropped' as const }));
  return { ...view, people, may: [] };
}

afterEach(() => {
  sessionStorage.clear();
  vi.unstubAllGlobals();
});

test("a teller's hands wait in sight, outlast a refusal, and are sent by one more press", async () => {
  const live = showTeller();
  const connected = live.view!;
  await press('Ghi giơ tay của điểm cầu');
  await mark(0, 'Tán thành');
  await mark(1, 'Không tán thành');
  await press('Ghi 2 ý kiến giơ tay');
  await sees('Ý kiến giơ tay chưa được ghi. Máy sẽ tự gửi');

  // The command arrives before the server counts the teller again.
  server.mockImplementation(refusing);
  live.view = cutOff(connected);
  live.outbox.wake();
  await sees(REFUSAL);
  await sees('Các ô đã chọn vẫn còn');

  live.view = connected;
  server.mockImplementation(accepting);
  await sees('Ghi 2 ý kiến giơ tay');
  expect(text().split(REFUSAL)).toHaveLength(2);
  await press('Ghi 2 ý kiến giơ tay');
  await vi.waitFor(() => expect(text()).not.toContain(REFUSAL));
  await vi.waitFor(() => expect(live.outbox.pending).toEqual([]));
  const { hands } = JSON.parse(server.mock.lastCall![1].body as string) as { hands: object[] };
  expect(hands).toMatchObject([{ choice: 'approve' }, { choice: 'disapprove' }]);
});

test.each([
  ['check-in', showRoom],
  ['enter-hands', showRoom],
  ['enter-hands', showConsole],
  ['mark-all-in-room', showConsole],
])('the late refusal of %s stays while the session moves on', async (command, showPage) => {
  const live = session(votingView());
  showPage(live);
  live.give(command).catch(() => {});
  await vi.waitFor(() => expect(live.outbox.held).toBe(true));
  server.mockImplementation(refusing);
  live.outbox.wake();
  await sees(REFUSAL);
  live.view = { ...votingView(), motion: null, next: { ...votingView().next, act: null } };
  await settle();
  expect(text()).toContain(REFUSAL);
  await press('Đã rõ');
  expect(text()).not.toContain(REFUSAL);
});

test('a command that was kept before a reload has its refusal shown', async () => {
  const live = session(votingView());
  server.mockImplementation(refusing);
  showRoom(live);
  await live.outbox.keep(live.outbox.item('enter-hands', {}));
  await live.outbox.resume();
  await sees(REFUSAL);
});

test('a prompt refusal is left to the screen that gave the command', async () => {
  const live = session(votingView());
  server.mockImplementation(refusing);
  await expect(live.give('enter-hands')).rejects.toThrow(REFUSAL);
  expect(live.outbox.refusals).toEqual([]);
});

test('a teller is led from the ballot to the hands, until each is marked', async () => {
  showTeller();
  const children = createRawSnippet(() => ({ render: () => '<p>Ballot</p>' }));
  show(Sheet, { label: 'Ballot', closer: false, children });
  await sees('Còn 2 đồng chí');
  await press('Ghi giơ tay');
  await mark(0, 'Không giơ tay');
  await press('Đóng');
  await sees('Còn 1 đồng chí');
  await press('Ghi giơ tay');
  await mark(1, 'Không giơ tay');
  await press('Đóng');
  expect(text()).not.toContain('chưa được ghi giơ tay');
});
