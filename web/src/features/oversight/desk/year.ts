/** A cell's attendance and score in each of the last twelve months. */
import type { SessionSummary } from '$lib/api/types';
import { day } from '$lib/i18n/format';
import { shifted } from '../monthly_summaries/month';

const monthOf = (session: SessionSummary) =>
  session.month ?? day(session.starts_at).split('/').slice(1).reverse().join('-');
const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);

/** A complete round stands for its month. Some of a round's groups never stand for the cell. */
function ofWholeCell(held: SessionSummary[]) {
  const round = held.filter((session) => session.round_groups && session.figures);
  if (round.length >= (round[0]?.round_groups ?? Infinity)) return round;
  return held.filter((session) => !session.groups_awaited && !session.round_groups);
}

/** `missing`: the month is over and has no report of the whole cell, although the cell had reported before. */
export function lastTwelveMonths(sessions: SessionSummary[], latest: string) {
  return Array.from({ length: 12 }, (_, n) => {
    const month = shifted(latest, n - 11);
    const held = sessions.filter((session) => monthOf(session) === month);
    const figures = ofWholeCell(held).flatMap((session) => session.figures ?? []);
    const expected = sum(figures.map((figure) => figure.expected));
    const attended = sum(figures.map((figure) => figure.attended));
    const scores = figures.flatMap((figure) => figure.score_reckoned ?? []);
    return {
      month,
      missing:
        held.every((session) => session.groups_awaited) &&
        month < latest &&
        sessions.some((session) => monthOf(session) < month),
      attendance: expected ? Math.floor((100 * attended) / expected) : null,
      score: scores.length ? Math.floor(sum(scores) / scores.length) : null,
    };
  });
}
