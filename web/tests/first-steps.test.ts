import { expect, test, vi } from 'vitest';
import type { Authorisation, Cell, Member, Peer, StaffPerson } from '../src/lib/api/types';
import {
  administratorsSteps,
  committeesSteps,
  leadersSteps,
} from '../src/features/accounts/people/first-steps';

const cell = { id: 'c1', name: 'Chi bộ bản Nà Lúa' } as Cell;
const chung = { id: 'm1', name: 'Lò Văn Chung', roles: [], has_factor: false } as unknown as Member;
const acts = { add: vi.fn(), give: vi.fn(), invite: vi.fn() };
const now = (begun: Partial<Parameters<typeof administratorsSteps>[0]>) =>
  administratorsSteps({ cell, members: [], peers: [], ...begun }, acts);
const done = (steps: { done: boolean }[]) => steps.map((step) => (step.done ? 'x' : '-')).join('');

test('an administrator is led from nothing to a secretary who can enter', () => {
  const secretary = { ...chung, roles: ['secretary'] } as Member;
  const peers = [{ confirmed: true } as Peer];
  expect(done(now({ cell: undefined }))).toBe('-----');
  expect(done(now({ members: [chung] }))).toBe('xx---');
  expect(done(now({ members: [secretary] }))).toBe('xxx--');
  expect(done(now({ members: [{ ...secretary, has_factor: true }], peers }))).toBe('xxxxx');
});

test('what another step must come before cannot be pressed yet', () => {
  expect(now({ cell: undefined }).map((step) => !!step.act)).toEqual([
    true,
    false,
    false,
    false,
    true,
  ]);
  now({ members: [{ ...chung, roles: ['secretary'] }] })[3]?.act?.press?.();
  expect(acts.invite).toHaveBeenCalledWith(expect.objectContaining({ id: 'm1' }));
});

test('at a committee somebody must follow the cells', () => {
  const withOne = (role: string, state: string) =>
    done(committeesSteps([{ name: 'Quyết', roles: [{ role }], state } as StaffPerson], [], acts));
  expect(withOne('administrator', 'active')).toBe('---');
  expect(withOne('officer', 'new')).toBe('x--');
  expect(withOne('officer', 'active')).toBe('xx-');
});

test('a leader needs a permit that still runs, enough who are away, and everybody a way to enter', () => {
  const permit = (valid_until: string) => ({ valid_until }) as Authorisation;
  const away = (cannot_meet: number) => ({ cannot_meet, needed: 2 });
  const entered = { ...chung, has_factor: true };
  expect(done(leadersSteps([permit('2020-01-01')], [chung], away(1), []))).toBe('----');
  expect(done(leadersSteps([permit('2999-01-01')], [entered], away(2), []))).toBe('xxx-');
});
