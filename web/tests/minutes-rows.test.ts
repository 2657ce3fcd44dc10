import { expect, test } from 'vitest';
import type { Chapter } from '$features/recordings/playback/chapters';
import { lineAt, rowsOf, type MinutesLine } from '$features/recordings/playback/minutes-rows';
import { recording } from '../mock/recording';

const line = (text: string, at_ms: number, end_ms: number | null): MinutesLine => ({
  kind: 'opinion',
  name: 'Lường Thị Sen',
  item: '1',
  is_unheard: false,
  text,
  at_ms,
  end_ms,
});
const item = (title: string, at: number) => ({ kind: 'item', title, at }) as Chapter;

test('each line stands under the heading of its item', () => {
  const minutes = [line('spoken', 0, 4000), line('written at the end', 9000, null)];
  const opened = { ...recording(), started_at: new Date(0).toISOString(), minutes };
  const rows = rowsOf([item('first', 0), item('second', 9000)], opened);
  const texts = rows.map((row) => ('line' in row ? row.line.text : row.chapter.title));
  expect(texts).toEqual(['first', 'spoken', 'written at the end', 'second']);
});

test('a line is current from just before its speech until that ends', () => {
  const lines = [line('spoken', 5000, 9000), line('written', 6000, null)];
  const current = [3000, 4000, 7000, 9000].map((position) => lineAt(lines, position)?.text);
  expect(current).toEqual([undefined, 'spoken', 'spoken', undefined]);
});
