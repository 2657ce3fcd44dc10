import { expect, test } from 'vitest';
import { OldSentences } from '../src/features/meeting/texts/old-sentences.svelte';
import type { EditedPart } from '../src/features/session/draft/editing';

const FIELDS = 'Cày ải 18,5 ha, góp 1.500.000 đồng.';
const HERD = 'Đàn trâu có 142 con.';
const LAST_MONTH = `${FIELDS} ${HERD}`;
const paragraph = (text: string): EditedPart => ({ id: 'a', kind: 'paragraph', text, label: '' });
const saved = (old: OldSentences, text: string) => old.without([paragraph(text)])[0]!.text;

test.each([
  ['nothing is touched', LAST_MONTH, ''],
  ['a figure is changed', `${FIELDS} Đàn trâu có 150 con.`, 'Đàn trâu có 150 con.'],
  ['unfinished words stand between', `${FIELDS} Trời rét ${HERD}`, 'Trời rét'],
  ['a line is added', `${LAST_MONTH}\nĐã gieo mạ.`, 'Đã gieo mạ.'],
])('untouched sentences are not saved if %s', (_, typed, expected) => {
  expect(saved(new OldSentences([paragraph(LAST_MONTH)], []), typed)).toBe(expected);
});

test.each([
  [0, ''],
  [3, FIELDS],
  [FIELDS.length, FIELDS],
  [FIELDS.length + 1, ''],
  [LAST_MONTH.length, HERD],
])('a caret at %i keeps “%s”', (caret, expected) => {
  const old = new OldSentences([paragraph(LAST_MONTH)], []);
  old.touch(LAST_MONTH, caret);
  expect([saved(old, LAST_MONTH), old.touched]).toEqual([expected, expected !== '']);
});

test('a sentence that was saved before is no longer old', () => {
  const old = new OldSentences([paragraph(LAST_MONTH)], [paragraph(HERD)]);
  expect(saved(old, LAST_MONTH)).toBe(HERD);
});

test('a table is left out until it is kept', () => {
  const table = { ...paragraph('Trâu | 142'), rows: [[{ text: 'Trâu' }, { text: '142' }]] };
  const parts = [table as EditedPart];
  const old = new OldSentences(parts, []);
  expect([old.count(parts), old.without(parts)[0]!.rows]).toEqual([1, null]);
  old.keep(parts);
  expect([old.count(parts), old.without(parts)]).toEqual([0, parts]);
});
