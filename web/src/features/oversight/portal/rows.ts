/** Joins the live board and the reported sessions into table rows, and ranks them by urgency. */
import type { CellBoard, CellTile, SessionSummary } from '$lib/api/types';
import { day } from '$lib/i18n/format';
import { isOver } from '$features/session/sessions';
import { warns } from '$features/verify/verdict';
import { cellPath } from '../desk/measures';
import { cellPage } from './board';

/** The most urgent first. `reported`: the officer may not see how the report was reviewed. */
const STATUSES = [
  'disputed',
  'late',
  'in_session',
  'overdue',
  'received',
  'returned',
  'idle',
  'unreported',
  'due',
  'reported',
  'accepted',
] as const;
export type Status = (typeof STATUSES)[number];

/** A session, or a cell that has none. */
export interface Row {
  key: string;
  peer_id: string;
  cell_id: string;
  name: string;
  session_id: string | null;
  meets_at: string | null;
  status: Status;
  verdict?: CellTile['verdict'];
  tile?: CellTile;
  summary?: SessionSummary;
  disputes?: number;
  /** In a row that stands for its cell: how many other dossiers await review. */
  othersPending?: number;
  /** In a row that stands for a round of party groups. Empty until every group's is known. */
  roundAttendance?: string;
  /** One group's dossier, listed among the cells. */
  ofGroup?: boolean;
}

type Source = Pick<Row, 'peer_id' | 'cell_id' | 'session_id' | 'meets_at'>;

function rowOf(source: Source, name: string, status: Status): Row {
  const { peer_id, cell_id, session_id, meets_at } = source;
  return {
    key: `${cellPath(source)}/${session_id}`,
    peer_id,
    cell_id,
    session_id,
    meets_at,
    name,
    status,
  };
}

/** Others follow the cell, and this officer is told only its state. */
export const isRestricted = (tile?: CellTile): boolean => !!tile && !tile.followed && !tile.title;

function tileRow(tile: CellTile): Row {
  let status: Status = tile.overdue ? 'overdue' : tile.state;
  const mayHaveEnded = isOver(tile) || isRestricted(tile);
  if (status === 'due' && mayHaveEnded) status = 'unreported';
  if (status === 'reported' && !isRestricted(tile))
    status = tile.to_review ? 'received' : 'accepted';
  return { ...rowOf(tile, tile.name, status), tile };
}

const summaryRow = (summary: SessionSummary): Row => ({
  ...rowOf(
    { ...summary, meets_at: summary.starts_at },
    summary.cell_name,
    summary.review ?? 'reported',
  ),
  summary,
});

/** A row for each session. The board is live, so its word replaces that of `sessions`. */
export function sessionRows(board: CellBoard | null, sessions: SessionSummary[]): Row[] {
  const tiles = board ? [...board.unsigned, ...board.waiting, ...board.tiles] : [];
  const disputed = (board?.disputes ?? []).map((dispute) => ({
    ...rowOf(dispute, dispute.cell_name, 'disputed'),
    disputes: dispute.count,
  }));
  const rows = new Map<string, Row>();
  for (const row of [...sessions.map(summaryRow), ...tiles.map(tileRow), ...disputed])
    rows.set(row.key, { ...rows.get(row.key), ...row });
  return [...rows.values()].map((row) => ({
    ...row,
    meets_at: row.summary?.opened_at ?? row.meets_at,
    verdict: row.tile?.verdict ?? row.summary?.verdict,
  }));
}

function isIn({ summary, tile, meets_at }: Row, month: string): boolean {
  const named = summary?.month ?? tile?.month;
  if (named) return named.split('-').reverse().join('/') === month;
  return !!meets_at && day(meets_at).endsWith(month);
}

const isPending = (row: Row) => row.status === 'disputed' || row.status === 'received';
const isUnsigned = (row: Row) => row.status === 'accepted' && !!row.tile?.signatures;
export const hasDossier = (row: Row): boolean =>
  isPending(row) || ['returned', 'reported', 'accepted'].includes(row.status);

/** Each row passes exactly one. */
export const FILTERS = {
  pending: isPending,
  missing: (row: Row) => !hasDossier(row),
  returned: (row: Row) => row.status === 'returned',
  accepted: (row: Row) => row.status === 'accepted',
  reported: (row: Row) => row.status === 'reported',
};

const rank = (row: Row) => STATUSES.indexOf(isUnsigned(row) ? 'unreported' : row.status);

function concern({ verdict, tile }: Row): number {
  const tones = verdict?.answers.map((answer) => answer.tone) ?? [];
  return tones.includes('bad') ? 2 : +(tones.includes('doubt') || !!tile?.broken_off);
}

export const newestFirst = (a: Row, b: Row): number =>
  Date.parse(b.meets_at ?? '') - Date.parse(a.meets_at ?? '') || 0;

export const byUrgency = (a: Row, b: Row): number =>
  +isRestricted(a.tile) - +isRestricted(b.tile) ||
  rank(a) - rank(b) ||
  concern(b) - concern(a) ||
  (hasDossier(a) ? newestFirst(a, b) : newestFirst(b, a));

const needsAttention = (row: Row) =>
  !isRestricted(row.tile) && (rank(row) <= STATUSES.indexOf('received') || isUnsigned(row));

/** The row that stands for a cell: its most urgent report of the month, if it has one. */
function cellRow(sorted: [Row, ...Row[]], month: string, current: boolean): Row {
  const report = sorted.find(
    (row) =>
      hasDossier(row) &&
      (isIn(row, month) || isRestricted(row.tile)) &&
      (current || !row.summary?.groups_awaited),
  );
  if (report && !(current && sorted.some((row) => row.tile?.groups_awaited))) return report;
  const blank = (status: Status) =>
    rowOf({ ...sorted[0], session_id: null, meets_at: null }, sorted[0].name, status);
  // The board lists every report that this officer has yet to accept.
  const tile = current && sorted.find((row) => row.tile?.has_reported)?.tile;
  if (tile) return blank(tile.followed ? 'accepted' : 'reported');
  return sorted.find((row) => !hasDossier(row)) ?? blank('unreported');
}

const WORST_FIRST = ['bad', 'doubt', 'open', 'info', 'good'];

/** The worst answer to each question. An unchecked report leaves only warnings standing. */
function worstVerdict(verdicts: Row['verdict'][]): Row['verdict'] {
  const checked = verdicts.flatMap((verdict) => verdict ?? []);
  const [first] = checked;
  if (!first) return null;
  const answers = first.answers.map((answer, i) =>
    checked
      .flatMap((verdict) => verdict.answers[i] ?? [])
      .reduce(
        (a, b) => (WORST_FIRST.indexOf(b.tone) < WORST_FIRST.indexOf(a.tone) ? b : a),
        answer,
      ),
  );
  return checked.length === verdicts.length || answers.some(warns) ? { ...first, answers } : null;
}

/** What replaces one group's figures in the row of a cell that met by party groups. */
function roundFigures(
  shown: Row,
  rows: Row[],
  month: string,
): Pick<Row, 'verdict' | 'roundAttendance'> {
  const reports = rows.filter((row) => hasDossier(row) && isIn(row, month));
  const counted = reports.flatMap(({ summary }) => (summary?.round_groups ? summary : []));
  if (!reports.includes(shown) || !(counted.length || shown.summary?.groups_awaited)) return {};
  const whole = counted.length === counted[0]?.round_groups;
  const sum = (name: 'attended' | 'expected') =>
    counted.reduce((total, { figures }) => total + (figures?.[name] ?? 0), 0);
  return {
    roundAttendance: whole ? `${sum('attended')}/${sum('expected')}` : '',
    verdict: worstVerdict([...reports.map((row) => row.verdict), ...(whole ? [] : [null])]),
  };
}

/**
 * A month (`12/2026`), urgent first: all its sessions, a row for each cell, and the other sessions
 * that wait for somebody. In the current month, these include earlier ones.
 */
export function monthRows(board: CellBoard, summaries: SessionSummary[], month: string) {
  let sessions = sessionRows(board, summaries).sort(byUrgency);
  if (month !== board.month) {
    sessions = sessions.filter((row) => isIn(row, month));
    const listed = new Set(sessions.map(cellPath));
    const silent = board.tiles
      .filter((tile) => tile.followed && !listed.has(cellPath(tile)))
      .map((tile) => rowOf({ ...tile, session_id: null, meets_at: null }, tile.name, 'unreported'));
    sessions = [...sessions, ...silent].sort(byUrgency);
  }
  const onBoard = new Set(board.tiles.map(cellPath));
  const cells = byCell(sessions)
    .filter((rows) => onBoard.has(cellPath(rows[0])) || rows.some((row) => isIn(row, month)))
    .map((rows): Row => {
      const shown = cellRow(rows, month, month === board.month);
      return {
        ...shown,
        ...roundFigures(shown, rows, month),
        othersPending: rows.filter((row) => row !== shown && isPending(row)).length,
      };
    })
    .sort(byUrgency);
  const shown = new Set(cells.map(({ key }) => key));
  const others = sessions.filter(
    (row) => !shown.has(row.key) && (needsAttention(row) || row.status === 'returned'),
  );
  // No cell's row stands for the dossiers of an incomplete round.
  const awaited = new Set(
    sessions.filter((row) => row.tile?.groups_awaited || row.summary?.groups_awaited).map(cellPath),
  );
  const pending = [
    ...cells,
    ...others
      .filter((row) => awaited.has(cellPath(row)) && isIn(row, month))
      .map((row) => ({ ...row, ofGroup: true })),
  ].filter(isPending);
  return { sessions, cells, others, pending };
}

function byCell(rows: Row[]): [Row, ...Row[]][] {
  const cells = new Map<string, [Row, ...Row[]]>();
  for (const row of rows) {
    const known = cells.get(cellPath(row));
    if (known) known.push(row);
    else cells.set(cellPath(row), [row]);
  }
  return [...cells.values()];
}

/** At most three cells of the sorted rows. Each urgent status gets a card before any gets a second. */
export function cardRows(sorted: Row[]): Row[] {
  const urgent = byCell(sorted.filter(needsAttention)).map(([first]) => first);
  const firsts = urgent.filter((row, i) => row.status !== urgent[i - 1]?.status);
  return [...new Set([...firsts, ...urgent])].slice(0, 3).sort(byUrgency);
}

/** The dossiers that await this officer, the most urgent first. */
export const pendingRows = (board: CellBoard | null): Row[] =>
  sessionRows(board, []).filter(isPending).sort(byUrgency);

/** What to do next: a dossier, which the officer can finish alone, goes before a late report. */
export const nextRow = (sorted: Row[]): Row | undefined =>
  sorted.find(isPending) ??
  sorted.find((row) => needsAttention(row) && (row.status === 'late' || isUnsigned(row)));

/** Where a press on the row leads: its dossier, or else its cell if the officer may open that. */
export function rowPage(row: Row): string | undefined {
  if (hasDossier(row) && row.session_id)
    return `/ho-so/${row.session_id}${row.disputes ? '?phan=xac-nhan' : ''}`;
  const followed = row.tile?.followed ?? row.status !== 'reported';
  return row.cell_id && followed ? cellPage(row) : undefined;
}
