/** What may be marked on a secret slip, and what a phone concludes about its own ballot. */
import { expect, test } from 'vitest';
import {
  examine,
  kindOf,
  press,
  unmarked,
  type Marks,
  type Slip,
} from '../src/features/secret_ballots/protocol/marks';
import { ownBallot } from '../src/features/secret_ballots/protocol/own-ballot';
import type { Receipt } from '../src/features/session/protocol/receipts';

const names = ['a', 'b', 'c'];
const question: Slip = { form: 'question', names: [], seats: 0 };
const surplus: Slip = { form: 'election', names, seats: 2 };
const exact: Slip = { form: 'election', names, seats: 3 };
const classes: Slip = { form: 'classes', names, seats: 0 };

test('a slip starts with no box marked and no name struck', () => {
  const all = [question, surplus, exact, classes];
  expect(all.map(kindOf)).toEqual(['question', 'strike', 'agree', 'classes']);
  expect(all.map(unmarked)).toEqual([[null], [0, 0, 0], [null, null, null], [null, null, null]]);
});

test('a row holds one mark, and a second press takes it back unless an answer is needed', () => {
  expect(press(classes, [1, 2, null], 1, 3)).toEqual([1, 3, null]);
  expect(press(classes, [1, 2, null], 1, 2)).toEqual([1, null, null]);
  expect(press(surplus, [0, 0, 0], 2, 0)).toEqual([0, 0, null]);
  expect(press(surplus, [0, 0, null], 2, 0)).toEqual([0, 0, 0]);
  expect(press(question, [1], 0, 1)).toEqual([1]);
});

test.each<[Slip, Marks, string]>([
  [question, [null], 'blocked'],
  [question, [0], 'ready'],
  [surplus, [0, 0, 0], 'blocked'],
  [surplus, [0, null, 0], 'ready'],
  [surplus, [null, null, 0], 'ready'],
  [surplus, [null, null, null], 'warned'],
  [exact, [0, 1, 0], 'ready'],
  [exact, [0, null, 0], 'warned'],
  [classes, [null, null, null], 'warned'],
  [classes, [3, 0, 0], 'ready'],
])('%j marked %j is %s', (slip, marks, level) => {
  expect(examine(slip, marks).level).toBe(level);
});

const sent = (hash: string, answered: boolean, earlier?: string) =>
  ({ encrypted: { box: 'b', hash, earlier }, ack: answered ? { seq: 1 } : null }) as Receipt;

test.each<[string, Receipt | undefined, string | undefined, string]>([
  ['the acknowledged ballot', sent('x', true), 'x', 'counted'],
  ['a ballot whose answer was lost', sent('x', false), 'x', 'counted'],
  ['the ballot before a refused one', sent('y', false, 'x'), 'x', 'counted'],
  ['a dropped ballot', sent('x', true), undefined, 'missing'],
  ['a dropped ballot before a refused one', sent('y', false, 'x'), undefined, 'missing'],
  ['the earlier ballot in place of the last', sent('y', true, 'x'), 'x', 'other'],
  ['a ballot that this device never sent', undefined, 'x', 'elsewhere'],
  ['a refused ballot', sent('x', false), undefined, 'none'],
])('%s', (_, receipt, counted, verdict) => {
  expect(ownBallot(receipt, counted)).toBe(verdict);
});
