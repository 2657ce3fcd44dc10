/** Warnings for the chair before the session ends. None of it forbids going on. */
import { t } from '$texts/vi/course';
import type { Work } from '$features/session/types';

export function unfinished(work: Work, now: number): string[] {
  const minutes = Math.max(0, Math.floor((now - Date.parse(work.counted_from)) / 60_000));
  const n = work.reviewed.filter((task) => !task.outcome).length;
  return [
    minutes < work.least_minutes ? t('short', { minutes, least: work.least_minutes }) : '',
    n ? t('unreviewed', { n }) : '',
    work.sheet.length && !work.score?.agreed ? t('unscored') : '',
    work.secretary_unelected ? t('unelected') : '',
  ].filter(Boolean);
}
