/** What a dossier shows without a press, and which excerpts play its key points. */
import { expect, test } from 'vitest';
import { verdict } from '../mock/verdicts';
import { shortSentence, warningsOf } from '../src/features/oversight/dossier/summary';
import { excerptsOf } from '../src/features/recordings/playback/chapters';
import type { Answer, Ground } from '../src/lib/api/types';

const played = (...points: [number, number][]) =>
  excerptsOf(points.map(([from, to]) => ({ from: from * 1000, to: to * 1000 }))).map(
    ({ from, to }) => `${from / 1000}-${to / 1000}`,
  );
const ground = (tone: Ground['tone'], code: string, sentence = code) => ({
  tone,
  code,
  sentence,
  seq: 0,
});
const answer = (...grounds: Ground[]): Answer => ({ ...grounds[0]!, headline: '', grounds });

test('a long vote plays its start and its result, with an incident between them', () => {
  expect(played([0, 300], [100, 115])).toEqual(['0-30', '100-125', '280-310']);
});

test('an incident within a short vote does not cut off the result', () => {
  expect(played([0, 45], [20, 25])).toEqual(['0-20', '20-55']);
});

test('an answer shows its first sentence, which a stop in a quotation does not end', () => {
  const voided = ground('doubt', 'voided', 'Hủy “Mục 2. Quỹ”. Không làm lại.');
  expect(shortSentence(answer(voided))).toBe('Hủy “Mục 2. Quỹ”.');
});

test('warnings and incidents show in full, and general caveats stay folded', () => {
  const shown = [ground('doubt', 'put_out', 'Rất dài, '.repeat(20)), ground('info', 'not_voted')];
  const lawful = answer(...shown, ground('info', 'permit_cited'));
  expect(shortSentence(lawful)).toContain('1 điều cần xem');
  expect(warningsOf(verdict({ lawful }).answers!)).toEqual(shown);
});
