/** Warnings for the chair before the session ends. None of it forbids going on. */
import { t } from '$texts/vi/chair';
import type { SessionView } from '$lib/api/types';
import { unexcusedLine } from '$features/meeting/console/unexcused';
import type { Absence } from '$features/session/types';

export const isUnexplained = (away: Absence) =>
  !away.explained && !away.reason && away.choices.length > 0;

export function unfinished({ work, check }: SessionView, now: number): string[] {
  const minutes = Math.max(0, Math.floor((now - Date.parse(work.counted_from)) / 60_000));
  const n = work.reviewed.filter((task) => !task.outcome).length;
  const unexplained = check?.absences.filter(isUnexplained).length;
  const unpresented = check?.unpresented.length;
  const unnoted = check?.without_notes.length;
  const unexcused = check?.never_counted.filter(({ waited }) => !waited) ?? [];
  return [
    unexcusedLine(unexcused),
    minutes < work.least_minutes ? t('closing.short', { minutes, least: work.least_minutes }) : '',
    n ? t('closing.unreviewed', { n }) : '',
    unexplained ? t('closing.unexplained', { n: unexplained }) : '',
    unpresented ? t('closing.unpresented', { n: unpresented }) : '',
    unnoted ? t('closing.unnoted', { n: unnoted }) : '',
    work.sheet.length && !work.score?.agreed ? t('closing.unscored') : '',
    work.secretary_unelected ? t('closing.unelected') : '',
  ].filter(Boolean);
}

/** More than two warnings would push the bar over the page on a phone. */
export function foldWarnings(warnings: string[]): { shown: string[]; folded: string[] } {
  const shownCount = warnings.length > 2 ? 1 : 2;
  return { shown: warnings.slice(0, shownCount), folded: warnings.slice(shownCount) };
}
