/** Reads the attendance chart at a moment, and words it. Times are milliseconds since the opening. */
import type { components } from '$lib/api/schema';
import { clock } from '$lib/i18n/format';
import { t } from '$texts/vi/attendance';

type S = components['schemas'];
export type Chart = S['AttendanceChart'];
export type Span = S['ChartSpan'];
export type Member = S['ChartMember'];
type Absence = S['ChartAbsence'];

export const MINUTE = 60_000;
/** The chair puts the question before the vote is logged. */
export const QUESTION_MS = 5000;

export const timeAt = (chart: Chart, at: number) => clock(Date.parse(chart.opened_at) + at);

export const isWait = ({ cause }: Absence) =>
  cause.startsWith('awaiting_') || cause === 'server_down';

export const nameOf = ({ name, standing }: Member) =>
  standing === 'official' ? name : `${name} (${t(standing)})`;

export function absenceLabel(chart: Chart, member: Member, absence: Absence): string {
  const [from, to] = [timeAt(chart, absence.start_ms), timeAt(chart, absence.end_ms)];
  const cause = t(absence.cause);
  if (!member.attended && !isWait(absence)) return cause;
  if (absence.cause === 'late' || from === to) return `${cause} ${to}`;
  return `${cause} ${absence.end_ms < chart.length_ms ? `${from}–${to}` : t('since', { time: from })}`;
}

export const absenceText = (chart: Chart, member: Member, absence: Absence): string =>
  absenceLabel(chart, member, absence) +
  (absence.reason && `, “${absence.reason}”`) +
  (absence.missed && `; ${t('missed', { missed: absence.missed })}`);

export const lowestKey = (chart: Chart) =>
  chart.server_outages.length ? 'lowestOutside' : 'lowest';

export function momentAt(chart: Chart, time: number) {
  const vote =
    chart.votes.find(({ start_ms, end_ms }) => start_ms <= time && time < end_ms) ??
    chart.votes.find(({ start_ms }) => start_ms - QUESTION_MS <= time && time <= start_ms);
  // While the question is put, the figures beside the vote are those of its opening.
  const at = Math.min(Math.max(time, vote?.start_ms ?? 0), chart.length_ms - 1);
  const now = (span: Span) => span.start_ms <= at && at < span.end_ms;
  const inVote = ({ start_ms, end_ms }: Span) =>
    !!vote && start_ms < vote.end_ms && vote.start_ms < end_ms;
  const [lowest] = chart.counts.filter(inVote).sort((a, b) => a.present - b.present);
  const [count, gap, paused] = [
    chart.counts.find(now),
    chart.gaps.find(now),
    chart.pauses.some(now),
  ];
  const uncounted = chart.server_outages.some(now) ? 'serverDown' : 'uncounted';
  return {
    item: chart.items.find(now)?.text,
    vote,
    count: count ? t('count', count) : t(paused ? 'pause' : uncounted),
    warnings: [
      chart.without_quorum.some(now) && t('noQuorum'),
      chart.hall_outages.some(now) && t('hallLost'),
      gap && t('gapWhy', gap),
    ].flatMap((warning) => warning || []),
    silent: !gap && !paused && chart.sound?.some(now) === false,
    isOpening: at === vote?.start_ms,
    /** Those whom `count` lacks. */
    away: absencesWhere(chart, now),
    /** The vote's other absences, and its lowest count if that is below `count`. */
    awayInVote: absencesWhere(chart, (absence) => inVote(absence) && !now(absence)),
    lowestInVote: lowest && count && lowest.present < count.present ? lowest : undefined,
  };
}

const absencesWhere = (chart: Chart, matches: (absence: Absence) => boolean) =>
  chart.members.flatMap((member) =>
    member.absences
      .filter((absence) => absence.cause !== 'not_counted' && matches(absence))
      .map((absence) => ({ member, absence })),
  );

/** All but the members' absences, in order of time. */
export const eventsOf = (chart: Chart): (Span & { text: string })[] =>
  [
    ...chart.counts
      .slice(0, 1)
      .map((span) => ({ ...span, end_ms: span.start_ms, text: t('roll') })),
    ...chart.items,
    ...chart.votes.map((vote) => ({
      ...vote,
      text: `${t('vote', vote)}: ${vote.text} ${vote.outcome && t(vote.outcome)} ${vote.figures}`,
    })),
    ...chart.pauses.map((span) => ({ ...span, text: t('pause') })),
    ...chart.without_quorum.map((span) => ({ ...span, text: t('noQuorum') })),
    ...chart.hall_outages.map((span) => ({ ...span, text: t('hallLost') })),
    ...chart.server_outages.map((span) => ({ ...span, text: t('serverDown') })),
    ...chart.gaps.map((gap) => ({ ...gap, text: t('gapWhy', gap) })),
  ].sort((a, b) => a.start_ms - b.start_ms);

/** Where a key moves the slider. The up and down arrows are left to scroll the members. */
export function afterKey(chart: Chart, at: number, key: string): number | undefined {
  const absences = chart.members.flatMap((member) => member.absences).filter(({ brief }) => !brief);
  const stops = [...eventsOf(chart), ...absences].map((span) => span.start_ms);
  const targets: Record<string, number> = {
    ArrowLeft: Math.max(0, at - MINUTE),
    ArrowRight: Math.min(chart.length_ms, at + MINUTE),
    PageDown: Math.max(0, ...stops.filter((stop) => stop < at)),
    PageUp: Math.min(chart.length_ms, ...stops.filter((stop) => stop > at)),
    Home: 0,
    End: chart.length_ms,
  };
  return targets[key];
}

/** The moment that a press means: an absence of the pressed member within reach, or else a vote. */
export function snapped(chart: Chart, time: number, reach: number, member?: Member): number {
  const nearest = (spans: Span[]) =>
    spans
      .map(({ start_ms }) => start_ms)
      .filter((start) => Math.abs(start - time) <= reach)
      .sort((a, b) => Math.abs(a - time) - Math.abs(b - time))[0];
  return nearest(member?.absences ?? []) ?? nearest(chart.votes) ?? time;
}
