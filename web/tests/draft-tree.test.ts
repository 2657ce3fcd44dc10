/** The editor moves and removes a part with its descendants, and keeps the author's numbering. */
import { expect, test } from 'vitest';
import { keyed, replacing } from '$features/meeting/resolution/before/drafts';
import { citationNotes } from '$features/meeting/resolution/numbering';
import * as tree from '$features/meeting/resolution/restructuring';
import type { EditedPart } from '$features/session/draft/editing';
import { branch, inTreeOrder, namesOf } from '$features/session/draft/tree';
import { merge } from '$lib/state/merge';

const KINDS = ['section', 'point', 'point', 'paragraph'] as const;
const parts: EditedPart[] = Object.entries({
  a: 'Chương I',
  aa: 'Điều 1.',
  aaa: '1.1',
  ab: 'Điều 2.',
  aba: '1/',
  abaa: 'd)',
  abb: '3/',
  b: 'Chương II',
  ba: 'Điều 3.',
}).map(([id, label]) => ({
  id,
  label,
  kind: KINDS[id.length - 1]!,
  parent: id.slice(0, -1) || null,
  text: id === 'ba' ? 'Theo Điều 2.' : id,
}));
const textOf = (rows: EditedPart[]) => ({ title: 'Quy chế', parts: rows, tasks: [] });
const part = (id: string) => parts.find((one) => one.id === id)!;
const without = (id: string) => tree.without(parts, branch(textOf(parts), id));
const labels = (rows: EditedPart[]) => rows.map(({ label }) => label!.split(' ').at(-1)).join(' ');

test.each([
  ['removing', without('ab'), 'I 1. 1.1 II 2.'],
  ['removing before a gap', without('aba'), 'I 1. 1.1 2. 2/ II 3.'],
  ['moving', tree.moved(parts, part('aa'), 1), 'I 1. 1/ d) 3/ 2. 2.1 II 3.'],
  ['moving into the next chapter', tree.moved(parts, part('ab'), 1), 'I 1. 1.1 II 2. 1/ d) 3/ 3.'],
  ['moving a chapter', tree.moved(parts, part('b'), -1), 'I 1. II 2. 2.1 3. 1/ d) 3/'],
  ['adding', tree.withNext(parts, part('aa')), 'I 1. 1.1 2. 3. 1/ d) 3/ II 4.'],
  ['adding a sub-item', tree.withChild(parts, part('aba')), 'I 1. 1.1 2. 1/ d) đ) 3/ II 3.'],
  ['adding a chapter', tree.withLast(parts, 'section'), 'I 1. 1.1 2. 1/ d) 3/ II 3. III'],
  ['making a heading', tree.withKind(parts, part('ab'), 'section'), 'I 1. 1.1 II 1/ d) 3/ III 2.'],
])('%s renumbers in the author’s style', (_, edited, expected) => {
  expect(labels(edited)).toBe(expected);
});

test('a new sub-item is drawn before the deleted point that follows its parent', () => {
  const shown = inTreeOrder(['aa', 'ab', 'aba', 'aaa'].map(part));
  expect(shown.map(({ id }) => id)).toEqual(['aa', 'aaa', 'ab', 'aba']);
});

test('saving keeps a corrected label', () => {
  const corrected = parts.map((one) => (one.id === 'abb' ? { ...one, label: '2/' } : one));
  expect(tree.filled(textOf(corrected)).parts).toEqual(corrected);
});

test('saving drops an empty line and renumbers nothing else', () => {
  expect(tree.filled(textOf(tree.withNext(parts, part('aba')))).parts).toEqual(parts);
});

test('two people’s removals give consecutive numbers', () => {
  const [base, mine, theirs] = [parts, without('aa'), without('ab')].map(textOf).map(keyed);
  const rest = merge(base!, mine!, theirs!).merged.parts.filter(({ id }) => !/^a./.test(id));
  expect(labels(tree.filled(textOf(rest), theirs!.parts).parts)).toBe('I II 1.');
});

test('two edits of one table conflict instead of doubling its rows', () => {
  const [base, mine, theirs] = ['1', '2', '3'].map((text) => ({ rows: [[{ text }]] }));
  expect(merge(base, mine, theirs)).toMatchObject({ merged: mine, changes: [{ conflict: true }] });
});

test('an imported text keeps its tree under new ids', () => {
  const names = namesOf(replacing(textOf([]), textOf(parts)).parts);
  expect(names[5]).toBe('Điểm d khoản 1 Điều 2 Chương I');
});

test('the editor points at a cited number that has changed', () => {
  expect(citationNotes('ba', textOf(parts), textOf(without('aa')))).toEqual([
    'Xem lại chỗ dẫn: Điều 2 Chương I nay là Điều 1 Chương I.',
  ]);
});
