import { expect, test } from 'vitest';
import { remaining, type KeptSummons } from '../src/features/notebook/app/kept';
import { nextStep, type Activity, type SessionActivity } from '../src/frame/safe-moment';

const calm: Activity = { session: null, idle: Infinity, unfinished: false, broken: false };
const inSession = (session: Partial<SessionActivity>, more: Partial<Activity> = {}) =>
  nextStep({
    ...calm,
    idle: 60_000,
    session: { deciding: false, sending: false, speaking: false, ...session },
    ...more,
  });

test('outside a session only an untouched page reloads by itself', () => {
  expect(nextStep(calm)).toBe('reload');
  expect(nextStep({ ...calm, idle: 3_600_000 })).toBe('offer');
  expect(nextStep({ ...calm, unfinished: true })).toBe('offer');
});

test('a session reloads in a pause, and shows nothing during a vote', () => {
  expect(inSession({})).toBe('reload');
  expect(inSession({ deciding: true })).toBe('wait');
  expect(inSession({ sending: true })).toBe('wait');
  expect(inSession({ speaking: true })).toBe('offer');
  expect(inSession({}, { unfinished: true })).toBe('offer');
  expect(inSession({}, { idle: 2000 })).toBe('wait');
});

test('a page that cannot load its ballot does not wait for the end of the vote', () => {
  expect(inSession({ deciding: true }, { broken: true })).toBe('reload');
  expect(inSession({ deciding: true, sending: true }, { broken: true })).toBe('wait');
});

const paper = (id: string) => ({ id, name: id, pages: 1 });
const summons: KeptSummons = {
  id: 's',
  cell_name: 'Chi bộ',
  title: 'Họp',
  place: 'Nhà văn hóa',
  starts_at: '2026-11-03T12:30:00Z',
  expires_at: '2026-11-10T12:30:00Z',
  items: [],
  papers: [paper('a'), paper('b')],
  withheld: 0,
};

test('a summons expires without any contact', () => {
  const end = Date.parse(summons.expires_at);
  expect(remaining([summons], end - 1)).toEqual([summons]);
  expect(remaining([summons], end)).toEqual([]);
});

test('a contact brings the new time, and takes what was withdrawn', () => {
  const moved = { id: 's', starts_at: '2026-11-05T12:30:00Z', expires_at: '2026-11-12T12:30:00Z' };
  expect(remaining([summons], 0, [{ ...moved, papers: ['b'] }])).toEqual([
    { ...summons, ...moved, papers: [paper('b')] },
  ]);
  expect(remaining([summons], 0, [])).toEqual([]);
});
