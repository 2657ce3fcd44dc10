/** What a dossier shows without a press, and how its chapters are marked. */
import { expect, test } from 'vitest';
import { withoutFileCounts, withoutPoints } from '../src/features/oversight/dossier/summary';
import {
  chapterAt,
  itemLabel,
  spread,
  type Chapter,
} from '../src/features/recordings/playback/chapters';
import type { Answer, Ground } from '../src/lib/api/types';

const ground = (tone: Ground['tone'], code: string, sentence = code) =>
  ({ tone, code, sentence }) as Ground;
const answer = (...grounds: Ground[]): Answer => ({
  ...grounds[0]!,
  headline: '',
  grounds,
  facts: [],
  pending: false,
});

test('an answer does not repeat a point, and keeps its other grounds', () => {
  const [point, detail] = [ground('doubt', 'put_out'), ground('info', 'permit_cited')];
  expect(withoutPoints(answer(point, detail), [point])).toMatchObject({
    sentence: 'Do 1 điểm nêu bên dưới.',
    grounds: [detail],
  });
  expect(withoutPoints(answer(point, detail), [])).toEqual(answer(point, detail));
});

test('a running check hides older file counts, but no damage', () => {
  const left = ground('open', 'unchecked', 'Chưa kiểm được 10/19 tệp hình, tiếng.');
  const damaged = ground('info', 'note', '1/19 tệp bị hỏng.');
  const altered = ground('bad', 'broken', '2/19 tệp bị sửa.');
  expect(withoutFileCounts(answer(left, damaged))).toMatchObject({
    sentence: '',
    grounds: [damaged],
  });
  expect(withoutFileCounts(answer(altered, left))).toEqual(answer(altered));
});

test('an item that begins just after a vote is marked at once', () => {
  const vote = { kind: 'vote', from: 0, at: 0, to: 5000 } as Chapter;
  const item = { kind: 'item', from: 7000, at: 7000, to: 60_000 } as Chapter;
  expect([6000, 7000].map((now) => chapterAt([vote, item], now))).toEqual([vote, item]);
});

test('icons of close key points stand side by side within the bar', () => {
  expect(spread([10, 12, 100, 198, 200], 20, 200)).toEqual([10, 30, 100, 180, 200]);
});

test('a crowd of marks leaves a later mark at its time', () => {
  expect(spread([...Array<number>(50).fill(100), 250], 20, 700).slice(-2)).toEqual([140, 250]);
});

test('the bar labels an added item in full, and a recess not at all', () => {
  expect(['3. Đường nước', '3a. Mua loa', 'Giải lao'].map(itemLabel)).toEqual(['3', '3a', '']);
});
