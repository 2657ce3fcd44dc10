// @vitest-environment happy-dom
/** What the console shows to and about the minute-taker. */
import { mount, unmount, type Component } from 'svelte';
import { expect, onTestFinished, test } from 'vitest';
import RollSheet from '../src/features/meeting/hall/RollSheet.svelte';
import PersonDialog from '../src/features/meeting/console/PersonDialog.svelte';
import RosterRow from '../src/features/meeting/console/RosterRow.svelte';
import ClosingCheck from '../src/features/meeting/followup/ClosingCheck.svelte';
import Writing from '../src/features/meeting/secretary/Writing.svelte';
import { Notebook } from '../src/features/meeting/secretary/notebook.svelte';
import { ConsoleController } from '../src/features/session/console/controller.svelte';
import type { Outbox } from '../src/features/session/protocol/outbox.svelte';
import type { SessionView } from '../src/lib/api/types';
import { act, discussionView, rollCallView } from './views';

function show(component: unknown, view: SessionView, props: object) {
  const controller = new ConsoleController({ view, now: () => 0, give: async () => {} });
  const shown = mount(component as Component, {
    target: document.body,
    props: { controller, ...props },
  });
  onTestFinished(() => unmount(shown));
}

test.each([
  [['i2', 'i3'], 'Mục 2, 3 chưa có ghi chép.'],
  [[], undefined],
])('the writing page names the items without notes: %j', (without_notes, expected) => {
  const check = {
    absences: [],
    untracked: [],
    never_counted: [],
    cut_sites: [],
    quorum_lost: [],
    excused_by_outage: [],
    not_yet_due: [],
    outages: [],
    hall_unseen: false,
    recorded: null,
    unnoted_turns: [],
    unpresented: [],
    without_notes,
  };
  const outbox = { account: 'a', session: 's' } as Outbox;
  show(
    Writing,
    { ...discussionView(), check },
    { live: { outbox }, notebook: new Notebook(outbox) },
  );
  expect(document.body.textContent.match(/Mục [\d, ]*chưa có ghi chép\./)?.[0]).toBe(expected);
});

test.each([
  ['name-secretary', true],
  ['hand-chair', false],
])('%s offers the planned minute-taker first: %s', (command, first) => {
  const view = discussionView();
  const { id, name } = view.people.findLast((one) => one.connected && one.official)!;
  const asking = { act: { ...act('name_secretary'), command } };
  show(PersonDialog, { ...view, planned_secretary: id }, { asking });
  const offered = [...document.querySelectorAll('button')].map((one) => one.textContent.trim());
  const top = offered.find((text) => view.people.some((one) => text.startsWith(one.name)));
  expect(top === `${name} (dự kiến)`).toBe(first);
});

test('the closing review says why an absent member may have tried to attend, and when the quorum was lost', () => {
  const check = {
    absences: [],
    untracked: [],
    never_counted: [
      { person: 'p09', name: 'An', waited: false, connected: false, unreached: false },
      { person: 'p10', name: 'Ba', waited: true, connected: true, unreached: false },
    ],
    cut_sites: [],
    quorum_lost: [{ since: '2026-12-03T13:00:00Z', until: '2026-12-03T13:02:00Z', votes: ['2'] }],
    excused_by_outage: [],
    not_yet_due: [],
    outages: [],
    hall_unseen: true,
    recorded: null,
    unnoted_turns: [],
    unpresented: [],
    without_notes: [],
  };
  show(ClosingCheck, { ...discussionView(), check }, {});
  expect(document.body.textContent).toContain('BaĐã kết nối, chưa điểm danh.');
  expect(document.body.textContent).toContain('Không thấy kết nối nào từ phòng họp');
  expect(document.body.textContent).toMatch(
    /không đủ số lượng 20:00–20:02\.\s+Lúc đó đang biểu quyết mục 2/,
  );
});

test.each([
  [true, 'Phòng họp: chưa điểm danh được'],
  [false, 'Chưa dự, chưa ghi lý do'],
])(
  'the roster tells an unreached member of a single hall from an absent one: %s',
  (unreached, words) => {
    const view = discussionView();
    show(RosterRow, view, {
      person: { ...view.people[8], attendance: 'absent', connected: false, unreached },
    });
    expect(document.body.textContent).toContain(words);
  },
);

test.each([true, false])(
  'only a member who is not connected is marked unexcused: %s',
  (connected) => {
    const view = { ...rollCallView(), may: ['mark-absent'] };
    const person = { ...view.people[8], attendance: 'expected', checked_in: false, connected };
    show(RosterRow, view, { person, alone: true });
    expect(document.body.textContent.includes('Ghi chưa điểm danh')).toBe(connected);
    expect(document.body.textContent.includes('Vắng không lý do')).toBe(!connected);
  },
);

test.each(['hybrid', 'online'])(
  'a member who has dropped out online can be marked in a room, if there is one: %s',
  (mode) => {
    const view = { ...discussionView(), mode, may: ['mark-in-room'] } as SessionView;
    const person = { ...view.people[8], attendance: 'dropped', place: 'remote', connected: false };
    show(RosterRow, view, { person, alone: true });
    expect(document.body.textContent.includes('Có mặt tại phòng')).toBe(mode === 'hybrid');
  },
);

test('the roll names the site of a member who is listed at another one', () => {
  const view = rollCallView();
  const awaited = { attendance: 'expected' as const, connected: false, reason: '' };
  const people = view.people.map((one) => ({ ...one, ...awaited }));
  const ids = people.map(({ id }) => id);
  const site = { teller: null, devices: [], unreached: [], cut_off: false, cut_off_at: null };
  const sites = [
    { ...site, id: 'main', name: 'Phòng họp chính', people: ids.filter((id) => id !== 'p09') },
    { ...site, id: 's1', name: 'Điểm trường', people: ['p09'] },
  ];
  show(RollSheet, { ...view, people, sites }, {});
  expect(document.body.textContent.match(/Điểm trường|Phòng họp chính/g)).toEqual(['Điểm trường']);
});
