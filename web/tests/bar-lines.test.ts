import { expect, test } from 'vitest';
import type { Person, SessionView } from '$lib/api/types';
import { clock } from '$lib/i18n/format';
import { groupPeople } from '$features/meeting/console/groups';
import { labelsOf } from '$features/meeting/console/labels';
import { foldWarnings } from '$features/meeting/followup/unfinished';
import type { ConsoleController } from '$features/session/console/controller.svelte';
import { rollCallView } from './views';

function lineOf(view: SessionView, code: string, now = Date.parse(view.starts_at)): string {
  const controller = { view, now, item() {}, person() {}, name: () => '', isFinal: () => false };
  const act = { code, command: code.replaceAll('_', '-'), body: {} };
  return labelsOf(controller as unknown as ConsoleController, act).line;
}

/** A roll call with one member present and these members not yet joined. */
function rollCallWithout(...missing: Partial<Person>[]): SessionView {
  const view = rollCallView();
  const present = view.people[0]!;
  const expected: Person = { ...present, attendance: 'expected', connected: false, reason: '' };
  return { ...view, people: [present, ...missing.map((person) => ({ ...expected, ...person }))] };
}

test('the roll call lists those who have not joined before those present', () => {
  const groups = groupPeople(rollCallWithout({ name: 'An' }));
  expect(groups.map(({ key }) => key)).toEqual(['expected', 'present']);
});

test('the bar names only those who will be marked absent without a reason', () => {
  const excused = [
    { reason: 'Ốm' },
    { excused_by_standing: true },
    { connected: true },
    { site_cut_off: true },
  ];
  const line = lineOf(rollCallWithout({ name: 'An' }, ...excused), 'finish_roll_call');
  expect(line).toContain('Sẽ ghi vắng không lý do: An.');
  expect(lineOf(rollCallWithout(...excused), 'finish_roll_call')).not.toContain('không lý do');
});

test('the bar predicts no absence before the summoned time, or after an early outage', () => {
  const view = rollCallWithout({ name: 'An' });
  const early = Date.parse(view.starts_at) - 1000;
  expect(lineOf(view, 'finish_roll_call', early)).not.toContain('không lý do');
  const afterOutage = { ...view, was_server_down: true };
  expect(lineOf(afterOutage, 'finish_roll_call')).not.toContain('không lý do');
});

test('the bar names three absent members and counts the rest', () => {
  const missing = ['An', 'Ba', 'Chi', 'Dung', 'Em'].map((name) => ({ name }));
  const line = lineOf(rollCallWithout(...missing), 'finish_roll_call');
  expect(line).toContain('An, Ba, Chi và 2 đồng chí khác.');
});

test('the bar says when a recess is to end', () => {
  const plannedEnd = '2027-01-05T13:00:00Z';
  const view = { ...rollCallView(), stage: 'recess', recess: { planned_end: plannedEnd } };
  expect(lineOf(view as SessionView, 'resume')).toContain(clock(plannedEnd));
});

test('the bar shows two closing warnings, and of more only the first', () => {
  expect(foldWarnings(['a', 'b'])).toEqual({ shown: ['a', 'b'], folded: [] });
  expect(foldWarnings(['a', 'b', 'c'])).toEqual({ shown: ['a'], folded: ['b', 'c'] });
});
