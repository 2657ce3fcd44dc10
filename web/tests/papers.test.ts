/** Places in a paper's text, its outline, and what the stage and the player make of a showing. */
import { expect, test } from 'vitest';
import { paperText, showings } from '../mock/papers';
import { recording } from '../mock/recording';
import { viewOf } from '../mock/scenes';
import { showingAt } from '../src/features/recordings/playback/matter';
import {
  countFound,
  groupsOf,
  headingDepths,
  piecesOf,
  rangesOf,
} from '../src/features/documents/papers/outline';
import {
  blockPlace,
  markedBlock,
  pagePlace,
  stepFrom,
} from '../src/features/documents/papers/places';
import { contentOf } from '../src/features/meeting/stage/content';

const { blocks } = paperText();

test('a logged place is found again in a text whose blocks have other numbers', () => {
  const place = blockPlace(blocks, 3);
  expect(markedBlock(blocks, place)).toBe(3);
  expect(markedBlock(blocks.slice(2), place)).toBe(1);
  expect(markedBlock(blocks.toSpliced(3, 1), place)).toBeNull();
});

test('steps skip the letterhead, stop at a page without text, and end with the paper', () => {
  expect(stepFrom(blocks, [], { page: 1, block: 0, mark: '' }, 1)?.block).toBe(1);
  expect(stepFrom(blocks, [], blockPlace(blocks, 1), -1)).toBeNull();
  expect(stepFrom(blocks, [3], blockPlace(blocks, 5), 1)).toEqual(pagePlace(3));
  expect(stepFrom(blocks, [3], pagePlace(3), -1)?.block).toBe(5);
  expect(stepFrom(blocks, [], blockPlace(blocks, 5), 1)).toBeNull();
});

test('items form one list, and heading levels have no gaps', () => {
  expect(groupsOf(blocks, [3]).slice(3)).toEqual([
    { kind: 'list', members: [3, 4] },
    { kind: 'single', members: [5] },
    { kind: 'picture', members: [3] },
  ]);
  const headings = [2, 4, 3, 1].map((level) => ({ ...blocks[1]!, level }));
  expect(headingDepths(headings)).toEqual([1, 2, 2, 1]);
});

test('each place in a table is found by itself', () => {
  const rows = ['Lò Thị Mai', 'Hà Văn An', 'Lò Thị Hoan'].map((text) => [
    { text, bold: false, rows: 1, columns: 1 },
  ]);
  expect(countFound([{ ...blocks[0]!, kind: 'table', runs: [], rows }], 'lo thi')).toBe(2);
  const pieces = piecesOf(blocks[2]!.runs, '10 nhiem');
  expect(pieces.filter((piece) => piece.first).map((piece) => piece.text)).toEqual(['10']);
});

test('a search finds a word wherever its tone mark was placed, and m² as m2', () => {
  expect(rangesOf('Hoà giải, hòa bình, hóa đơn', 'hòa')).toEqual([
    [0, 3],
    [10, 13],
  ]);
  expect(rangesOf('Đảng ủy, sức khỏe', 'uỷ, sức khoẻ')).toEqual([[5, 17]]);
  expect(rangesOf('25 m²', '25 m2')).toEqual([[0, 5]]);
});

test('a search without tone marks finds any, one with them only those', () => {
  expect(rangesOf('Đảng bộ, dáng đi', 'dang')).toHaveLength(2);
  expect(rangesOf('Đảng bộ, dáng đi', 'đảng')).toEqual([[0, 4]]);
  const found = piecesOf(blocks[2]!.runs, '10 nhiem').filter((piece) => piece.found);
  expect(found.map(({ text, bold }) => [text, bold])).toEqual([
    ['10', true],
    [' nhiệm', false],
  ]);
});

test('a paper gives way to a later speaker, and returns when the chair moves in it', () => {
  const view = { ...viewOf('chieu-tai-lieu'), spoke_on_item: 2 };
  const floor = (ms: number) => ({
    ...view.floor!,
    since: new Date(Date.parse(view.now) + ms).toISOString(),
  });
  expect(contentOf({ ...view, floor: floor(1000) })?.front).toBe(false);
  expect(contentOf({ ...view, floor: floor(-1000) })).toMatchObject({
    key: 'paper d1',
    front: true,
  });
});

test('the player shows a paper for as long as the session did', () => {
  const played = { ...recording(), showings };
  expect([59_999, 60_000].map((ms) => showingAt(played, ms)?.place.block)).toEqual([3, undefined]);
});
