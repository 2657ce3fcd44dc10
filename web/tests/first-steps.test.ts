import { expect, test } from 'vitest';
import type { Authorisation, Member } from '../src/lib/api/types';
import { leadersSteps } from '../src/features/accounts/people/first-steps';

const chung = { id: 'm1', name: 'Lò Văn Chung', roles: [], has_factor: false } as unknown as Member;
const done = (steps: { done: boolean }[]) => steps.map((step) => (step.done ? 'x' : '-')).join('');

test('a leader needs a permit that still runs, enough who are away, and everybody a way to enter', () => {
  const permit = (valid_until: string) => ({ valid_until }) as Authorisation;
  const away = (cannot_meet: number) => ({ cannot_meet, needed: 2 });
  const entered = { ...chung, has_factor: true };
  expect(done(leadersSteps([permit('2020-01-01')], [chung], away(1), []))).toBe('----');
  expect(done(leadersSteps([permit('2999-01-01')], [entered], away(2), []))).toBe('xxx-');
});
