/**
 * A draft and its agenda: pure editing functions, validation, and conversion to the request body.
 */
import type { AgendaItemBody, Authorisation, SessionBody, SessionDetail } from '$lib/api/types';
import { localTime, moment, toIso } from '$lib/ui/date-input';
import { forRecord } from '$texts/vi/convene';

/** Stands in the summons of a wholly online session that names no place. */
export const ONLINE_PLACE = forRecord('draft.place.online');

export interface DraftItem {
  /** Only this page's: keeps the line's fields together while lines move. */
  key: string;
  id: string | null;
  kind: AgendaItemBody['kind'];
  title: string;
  minutes: string;
  motion: string;
  decision: string;
  content: NonNullable<AgendaItemBody['contents']>[number] | '';
  /** A member's id, or empty. */
  presenter: string;
}

let made = 0;

export const newItem = (from: Partial<DraftItem> = {}): DraftItem => ({
  key: `line-${++made}`,
  id: null,
  kind: 'discussion',
  title: '',
  minutes: '15',
  motion: '',
  decision: 'ordinary',
  content: '',
  presenter: '',
  ...from,
});

/** The order that 42-HD/BTCTW gives to a regular session. Opening and closing are no items. */
const regular = (): DraftItem[] => [
  newItem({ kind: 'report', title: 'Đảng phí; báo cáo tình hình tháng qua', minutes: '20' }),
  newItem({ kind: 'discussion', title: 'Thảo luận nhiệm vụ tháng tới', minutes: '40' }),
  newItem({
    kind: 'vote',
    title: 'Thông qua nghị quyết tháng',
    minutes: '15',
    motion: 'Thông qua dự thảo nghị quyết tháng của chi bộ',
    decision: 'resolution',
  }),
  newItem({ kind: 'other', title: 'Giao việc, kiến nghị, chấm điểm', minutes: '20' }),
];

export const KINDS = [
  'monthly',
  'thematic',
  'monthly_thematic',
  'extraordinary',
  'congress',
  'committee',
  'group',
  'review',
] as const;

export function usualAgenda(kind: Draft['kind'] = 'monthly'): DraftItem[] {
  const lines = regular();
  const report = (title: string) => newItem({ kind: 'report', title, minutes: '20' });
  const talk = (title: string, minutes = '30') => newItem({ title, minutes });
  const vote = (title: string, decision: string) =>
    newItem({ kind: 'vote', title, motion: title, decision });
  const theme = [report('Trình bày chuyên đề'), talk('Thảo luận chuyên đề')];
  return {
    monthly: lines,
    thematic: theme,
    monthly_thematic: [...lines.slice(0, -1), ...theme, ...lines.slice(-1)],
    extraordinary: [talk('Bàn việc đột xuất')],
    congress: [
      vote('Bầu đoàn chủ tịch đại hội', 'elect_presidium'),
      report('Báo cáo chính trị; kiểm điểm của chi ủy'),
      talk('Thảo luận văn kiện', '60'),
      vote('Bầu chi ủy, bí thư, phó bí thư', 'elect_committee'),
      vote('Thông qua nghị quyết đại hội', 'resolution'),
    ],
    committee: [report('Đánh giá công tác tháng qua'), talk('Chuẩn bị sinh hoạt chi bộ')],
    group: [...lines.slice(0, 2), talk('Góp ý với chi ủy', '15'), ...lines.slice(-1)],
    review: [
      report('Báo cáo tổng kết năm của chi bộ'),
      talk('Kiểm điểm tập thể chi ủy, chi bộ'),
      { ...talk('Từng đảng viên tự kiểm điểm; chi bộ góp ý', '90'), content: 'personnel' as const },
      vote('Xếp loại chất lượng đảng viên', 'classify_member'),
    ],
  }[kind];
}

/** Without what only this page knows of a line. */
const serialize = (part: DraftItem[]): string =>
  JSON.stringify(part, (name, value: unknown) => (name === 'key' ? undefined : value));

/** The month in a title follows the session's, unless it was another one already. */
export function retitled(title: string, before: string, starts: string): string {
  const month = (local: string) => `tháng ${Number(local.slice(5, 7))} năm ${local.slice(0, 4)}`;
  return title.replace(month(before), month(starts));
}

export const isUsual = (draft: Draft): boolean =>
  serialize(draft.lines) === serialize(usualAgenda(draft.kind));

/** Whatever was typed before an item was declared secret does not leave this page. */
const withheld = (line: DraftItem): DraftItem =>
  line.content === 'state_secret' ? { ...line, title: 'Mật', motion: 'Mật' } : line;

export const itemsOf = (session: SessionDetail): DraftItem[] =>
  session.items.map((item) =>
    newItem({
      key: `line-${item.id}`,
      id: item.id,
      kind: item.kind,
      title: item.title,
      minutes: String(item.minutes),
      motion: item.motion ?? '',
      decision: item.decision,
      presenter: item.presenter_id ?? '',
      content: item.contents?.find((one) => one === 'state_secret') ?? item.contents?.[0] ?? '',
    }),
  );

/** The line at `from` moved by `by` places; unchanged at the ends. */
export function moved<T>(lines: readonly T[], from: number, by: number): T[] {
  const to = from + by;
  if (to < 0 || to >= lines.length || from < 0 || from >= lines.length) return [...lines];
  const next = [...lines];
  const [line] = next.splice(from, 1);
  next.splice(to, 0, line!);
  return next;
}

export const total = (lines: readonly DraftItem[]): number =>
  lines.reduce((sum, line) => sum + (Number.parseInt(line.minutes, 10) || 0), 0);

export interface Draft {
  title: string;
  /** As `When` has it. */
  starts: string;
  /** The month that it counts for, as `2026-12`; that of `starts` if left out. */
  month?: string;
  place: string;
  mode: SessionBody['mode'];
  kind: (typeof KINDS)[number];
  /** Of a committee or a group; the first of a group presides. */
  participants: string[];
  /** Members' ids. Without a chair, the office decides. */
  chair: string;
  minuteTaker: string;
  lines: DraftItem[];
}

export const monthOf = (session: SessionDetail): string =>
  session.month || localTime(new Date(session.starts_at)).slice(0, 7);

export const draftOf = (session: SessionDetail): Draft => ({
  title: session.title,
  starts: localTime(new Date(session.starts_at)),
  month: monthOf(session),
  place: session.place === ONLINE_PLACE ? '' : session.place,
  mode: session.mode,
  kind: session.kind,
  participants: session.participants ?? [],
  chair: session.chair_id ?? '',
  minuteTaker: session.minute_taker_id ?? '',
  lines: itemsOf(session),
});

const placeOf = ({ place, mode }: Draft) => place.trim() || (mode === 'online' ? ONLINE_PLACE : '');

export type Missing = 'title' | 'starts' | 'place' | 'items' | 'motion';

export function missing(draft: Draft): Missing | null {
  if (draft.title.trim().length < 3) return 'title';
  if (Number.isNaN(Date.parse(draft.starts))) return 'starts';
  if (placeOf(draft).length < 2) return 'place';
  if (!draft.lines.length) return 'items';
  for (const line of draft.lines.map(withheld)) {
    const minutes = Number.parseInt(line.minutes, 10);
    if (line.title.trim().length < 3 || !(minutes > 0)) return 'items';
    if (line.kind === 'vote' && line.motion.trim().length < 3) return 'motion';
  }
  return null;
}

/** Only of a draft that lacks nothing. A line that the stored draft no longer has is a new one. */
export const bodyOf = (draft: Draft, stored: SessionDetail | null = null): SessionBody => ({
  revision: stored?.revision,
  title: draft.title.trim(),
  starts_at: toIso(draft.starts),
  month: draft.month,
  place: placeOf(draft),
  mode: draft.mode,
  kind: draft.kind,
  participants: draft.participants,
  chair_id: (draft.kind !== 'group' && draft.chair) || null,
  minute_taker_id: draft.minuteTaker || null,
  items: draft.lines.map(withheld).map((line) => ({
    id: stored?.items.some((item) => item.id === line.id) ? line.id : null,
    kind: line.kind,
    title: line.title.trim(),
    minutes: Number.parseInt(line.minutes, 10),
    motion: line.kind === 'vote' ? line.motion : null,
    decision: line.kind === 'vote' ? line.decision : 'ordinary',
    presenter_id: line.presenter || null,
    contents: line.content ? [line.content] : [],
  })),
});

/** Whether the committee's leave to meet online still runs today. */
export const isValidToday = (permit: Authorisation): boolean =>
  !permit.revoked_at && moment(`${permit.valid_until}T23:59:59`).getTime() >= Date.now();
