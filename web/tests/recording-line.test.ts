import { expect, test } from 'vitest';
import type { Recording } from '../src/lib/api/types';
import { nextTurn, personRows } from '../src/features/recordings/playback/timeline';

const turn = (person: string, at_ms: number) => ({ kind: 'floor', person, at_ms, label: person });
const recording = {
  tracks: ['silent', 'second', 'first'].map((person) => ({ person, name: person })),
  marks: [turn('first', 1000), turn('second', 5000), turn('second', 7000), turn('first', 9000)],
} as unknown as Recording;

test('who spoke first stands above, who never did below', () => {
  expect(personRows(recording).map((row) => row.person)).toEqual(['first', 'second', 'silent']);
});

test('the next speaker is another person, not the next sentence of the same', () => {
  expect(nextTurn(recording, 0, null)).toBe(1000);
  expect(nextTurn(recording, 5500, 'second')).toBe(9000);
  expect(nextTurn(recording, 9500, 'first')).toBeNull();
});
