/** The dossier's one next step. */
import { expect, test } from 'vitest';
import { scenes } from '../mock/scenes';
import type { Answer } from '../src/lib/api/types';
import { concernsOf, nextStep, type Situation } from '../src/features/verify/verdict';

const usual = scenes.verdicts.usual.answers!;
const calm = {
  disputes: 0,
  asked: false,
  toRemind: 0,
  invitedHours: 30,
  unheard: 0,
};
const act = (more: Partial<Situation>) => nextStep({ ...calm, answers: usual, ...more }).act;
const doubt: Answer = { ...usual.lawful, tone: 'doubt' };

test('nothing is offered before the verdict is there', () => {
  expect(act({ answers: null, toRemind: 3 })).toBe('wait');
});

test('silence asks for a reminder, and does not speak against accepting', () => {
  expect(act({ toRemind: 5 })).toBe('remind');
  expect(act({ toRemind: 5, invitedHours: 1 })).toBe('invited');
  expect(act({ unheard: 1 })).toBe('listen');
  expect(act({})).toBe('accept');
  expect(concernsOf(usual)).toEqual([]);
});

test('only a bad answer makes returning the step, and a dispute comes before it', () => {
  const { answers } = scenes.verdicts['khong-toan-ven']!;
  expect(act({ answers, toRemind: 5 })).toBe('return');
  expect(act({ answers, disputes: 1 })).toBe('disputes');
  expect(concernsOf(answers)).toEqual(['intact', 'witnesses']);
});

test('accepting is not proposed while something is unchecked', () => {
  const { answers } = scenes.verdicts['chua-kiem-het']!;
  expect(act({ answers })).toBe('decide');
});

test('the cell is asked about its procedure, and never about its witnesses', () => {
  const answers = { ...usual, lawful: doubt };
  expect(act({ answers, unheard: 2 })).toBe('listen');
  expect(act({ answers })).toBe('ask');
  expect(act({ answers, asked: true })).toBe('decide');
  expect(act({ answers: { ...usual, witnesses: doubt } })).toBe('witnesses');
});
