// @vitest-environment happy-dom
/** The rows, cards and next step of the officer's month, and a cell's twelve months. */
import { expect, test } from 'vitest';
import { history } from '../mock/desk';
import { scenes } from '../mock/scenes';
import { lastTwelveMonths } from '../src/features/oversight/desk/year';
import { reasonText } from '../src/features/oversight/portal/row-texts';
import {
  cardRows,
  FILTERS,
  monthRows,
  nextRow,
  pendingRows,
  rowPage,
} from '../src/features/oversight/portal/rows';
import type { CellTile } from '../src/lib/api/types';

const { board } = scenes;
const MONTH = '12/2026';
const tile = (changes: Partial<CellTile>): CellTile => ({
  ...board.tiles.find(({ session_id }) => session_id === 's1')!,
  stage: null,
  month: null,
  starts_at: '2026-12-20T12:00:00Z',
  meets_at: '2026-12-20T12:00:00Z',
  ...changes,
});
const boardOf = (tiles: CellTile[], waiting: CellTile[] = []) => ({
  ...board,
  disputes: [],
  tiles,
  waiting,
});

test('sixty cells get one row each, urgent first, under three cards of different kinds', () => {
  const { cells, sessions } = monthRows(board, [], MONTH);
  expect(cells.map((row) => row.name).sort()).toEqual(board.tiles.map(({ name }) => name).sort());
  expect([...new Set(cells.map((row) => row.status))].join(' ')).toBe(
    'disputed late in_session received returned due accepted',
  );
  expect(cardRows(sessions).map((row) => row.status)).toEqual(['disputed', 'late', 'in_session']);
  expect(rowPage(nextRow(sessions)!)).toBe('/ho-so/bao-sai?phan=xac-nhan');
});

test('a cell counts as reported, also while its next session is late to begin', () => {
  const overdue = tile({ state: 'due', overdue: true, has_reported: true });
  expect(monthRows(boardOf([overdue]), [], MONTH)).toMatchObject({
    cells: [{ status: 'accepted' }],
    others: [{ status: 'overdue' }],
  });
});

test.each([
  ['convened', 'due'],
  ['closed', 'unreported'],
  ['adjourned', 'unreported'],
] as const)('a session that is %s, and has no report, is shown as %s', (stage, status) => {
  const { cells } = monthRows(boardOf([tile({ state: 'due', stage })]), [], MONTH);
  expect(cells.map((row) => row.status)).toEqual([status]);
});

test.each([
  ['due', 'Tháng 12', 'Hẹn 19:00 ngày 20/12, chưa khai mạc'],
  ['due', 'Tháng 12 (Tổ 3)', 'Hẹn 19:00 ngày 20/12, chưa khai mạc (Tổ 3)'],
  ['late', 'Tháng 12 (Tổ 3 (bản Mới))', 'Chưa có báo cáo buổi 20/12 (Tổ 3 (bản Mới))'],
] as const)('the line of an overdue session names its group: %s, %s', (state, title, line) => {
  const overdue = tile({ state, title, overdue: state === 'due' });
  const [row] = monthRows(boardOf([overdue]), [], MONTH).sessions;
  expect(reasonText(row!).replace('/2026', '')).toBe(line); // other years are spelled out
});

test("a cell's row opens this month's dossier although its next session is convened", () => {
  const due = tile({ state: 'due', has_reported: true });
  const { cells } = monthRows(boardOf([due]), history(1).sessions, MONTH);
  expect(cells.map(rowPage)).toEqual(['/ho-so/s0']);
});

test('an earlier dossier awaits review without hiding that the cell has not met', () => {
  const idle = tile({ state: 'idle', session_id: null, starts_at: null, meets_at: null });
  const earlier = tile({
    state: 'reported',
    to_review: true,
    starts_at: '2026-11-30T16:59:00Z',
    meets_at: '2026-11-30T16:59:00Z',
  });
  const month = monthRows(boardOf([idle], [earlier]), [], MONTH);
  expect(month).toMatchObject({ cells: [{ status: 'idle', othersPending: 1 }] });
  expect(month.others.map(rowPage)).toEqual(['/ho-so/s1']);
  expect(monthRows(boardOf([idle], [earlier]), [], '11/2026').cells).toMatchObject([
    { status: 'received' },
  ]);
  expect(monthRows(boardOf([idle], [earlier]), [], '10/2026').cells).toMatchObject([
    { status: 'unreported' },
  ]);
});

test("one party group's dossier does not stand for its cell in an earlier month", () => {
  const idle = boardOf([
    tile({ state: 'idle', session_id: null, starts_at: null, meets_at: null }),
  ]);
  const statuses = [true, null].map((groups_awaited) => {
    const group = { ...history(1).sessions[0]!, month: '2026-11', groups_awaited };
    const { cells, others } = monthRows(idle, [{ ...group, review: 'received' }], '11/2026');
    return [...cells, ...others].map((row) => row.status);
  });
  expect(statuses).toEqual([['unreported', 'received'], ['received']]);
});

test('a cell with many sessions is counted under one filter and gets one card', () => {
  const report = (session_id: string, month: string, to_review: boolean) =>
    tile({ state: 'reported', session_id, month, to_review, signatures: 'missing' });
  const running = tile({ state: 'in_session', has_reported: true });
  const waiting = [report('a', '2026-12', true), report('b', '2026-12', true)];
  const busy = { ...boardOf([running], waiting), unsigned: [report('c', '2026-11', false)] };
  const { cells, others, sessions } = monthRows(busy, [], MONTH);
  expect(Object.values(FILTERS).map((passes) => cells.filter(passes).length)).toEqual([
    1, 0, 0, 0, 0,
  ]);
  expect(others.map((row) => row.session_id)).toEqual(['s1', 'b', 'c']);
  expect(cardRows(sessions)).toHaveLength(1);
});

test("another officer's cell gets no card, and its report is not called accepted", () => {
  const others = (['late', 'reported'] as const).map((state) =>
    tile({ state, cell_id: state, followed: false, title: '' }),
  );
  const { sessions } = monthRows(boardOf(others), [], MONTH);
  expect(sessions.map((row) => row.status)).toEqual(['late', 'reported']);
  expect([cardRows(sessions), nextRow(sessions)]).toEqual([[], undefined]);
});

test('a month is missing only after the first report and before the current month', () => {
  const [august, , october, november] = history(5).sessions;
  const year = lastTwelveMonths([august!, october!, november!], '2026-12');
  expect(year.filter(({ missing }) => missing).map(({ month }) => month)).toEqual(['2026-09']);
  expect(year[7]).toMatchObject({ month: '2026-08', attendance: 75, score: 94 });
  const oneGroup = { ...november!, groups_awaited: true };
  expect(lastTwelveMonths([october!, oneGroup], '2026-12')[10]!.missing).toBe(true);
});

test("the year shows a round's attendance only when it is complete", () => {
  const one = history(1).sessions[0]!;
  const group = (attended: number, more: Partial<typeof one> = {}) => ({
    ...one,
    month: '2026-12',
    figures: { ...one.figures!, attended, expected: 30 },
    ...more,
  });
  const december = (...sessions: (typeof one)[]) => lastTwelveMonths(sessions, '2026-12')[11]!;
  const early = group(30, { groups_awaited: true });
  expect(december(early)).toMatchObject({ attendance: null, score: null });
  expect(december(early, group(15)).attendance).toBe(50);
  const whole = [30, 15].map((attended) => group(attended, { round_groups: 2 }));
  const brokenOff = group(3);
  expect(december(...whole, brokenOff).attendance).toBe(75);
  expect(december(whole[0]!).attendance).toBeNull();
});

test("a round's row has all groups' attendance and the worst answer", () => {
  const one = history(1).sessions[0]!;
  const groups = [28, 25, 22].map((attended, i) => ({
    ...one,
    session_id: `g${i}`,
    month: '2026-12',
    round_groups: 3,
    review: i ? ('received' as const) : ('returned' as const),
    figures: { ...one.figures!, attended, expected: 30 },
    verdict: {
      checked_at: one.starts_at,
      answers: [{ tone: i ? ('good' as const) : ('bad' as const), headline: '', pending: false }],
    },
  }));
  const due = boardOf([tile({ state: 'due' })]);
  expect(monthRows(due, groups, MONTH).cells).toMatchObject([
    { roundAttendance: '75/90', verdict: { answers: [{ tone: 'bad' }] } },
  ]);
  expect(monthRows(due, groups.slice(1), MONTH).cells).toMatchObject([
    { roundAttendance: '', verdict: null },
  ]);
  const late = boardOf([tile({ state: 'late', groups_awaited: true })]);
  expect(monthRows(late, groups.slice(1), MONTH)).toMatchObject({
    cells: [{ status: 'late' }],
    pending: [{ session_id: 'g1' }, { session_id: 'g2' }],
  });
});

test('after a decision, a disputed dossier is next, then a broken one', () => {
  expect(pendingRows(board).map(({ name }) => name)).toEqual(['Hang Đá', 'Cây Gạo', 'Sao Mai']);
});
