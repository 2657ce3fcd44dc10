import { expect, test } from 'vitest';
import type { Authorisation, MemberAccess } from '../src/lib/api/types';
import { nextStep } from '../src/lib/ui/steps';
import { leadersSteps, type NewCell } from '../src/features/notebook/checklist/first-steps';

const member = (stage: MemberAccess['stage']) =>
  ({ id: 'm1', stage, may_invite: stage !== 'in' }) as MemberAccess;
const permit = (valid_until: string) => ({ valid_until }) as Authorisation;
const NEW: NewCell = {
  members: [member('uninvited')],
  permits: [permit('2020-01-01')],
  eligibility: { cannot_meet: 1, needed: 2 },
  enrolment: { paired: true, enrolled: [] },
};
const AWAY = { cannot_meet: 2, needed: 2 };
const stepsOf = (changes: Partial<NewCell>) =>
  leadersSteps({ ...NEW, ...changes }, () => undefined);
const ticks = (changes: Partial<NewCell>) =>
  stepsOf(changes)
    .map((step) => (step.done ? 'x' : '-'))
    .join('');
const redButton = (changes: Partial<NewCell>) => nextStep(stepsOf(changes))?.act?.label;

test('each step ticks itself from the state of the cell', () => {
  expect(ticks({})).toBe('----');
  expect(ticks({ members: [member('in')] })).toBe('x---');
  expect(ticks({ eligibility: AWAY })).toBe('-x--');
  expect(ticks({ permits: [permit('2999-01-01')] })).toBe('--x-');
  expect(ticks({ enrolment: { paired: true, enrolled: ['m1'] } })).toBe('---x');
  expect(ticks({ enrolment: { paired: true, enrolled: null } })).toBe('----');
});

test('the red button passes over what others have to do', () => {
  const members = [member('handed')];
  expect(redButton({})).toBe('Mời đảng viên');
  expect(redButton({ members })).toBe('Ghi lý do');
  expect(redButton({ members, eligibility: AWAY })).toBeUndefined();
});

test('without a paired committee the leader types the authorisation', () => {
  const enrolment = { paired: false, enrolled: null };
  expect(redButton({ members: [member('in')], eligibility: AWAY, enrolment })).toBe('Ghi văn bản');
  expect(ticks({ enrolment })).toBe('---');
});
