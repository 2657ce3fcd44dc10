/** The one warning of every screen that follows a session's end. */
import type { SessionView } from '$lib/api/types';
import { t } from '$texts/vi/undelivered';

/** Why the report cannot reach the upper committee now; null if nothing is known to stop it. */
export function undelivered(view: SessionView): { title: string; detail: string } | null {
  const { state, receipt, error } = view.delivery;
  if (state === 'none' || receipt) return null;
  const detail = error || (view.needs_pairing ? t('unpaired') : '');
  return detail ? { title: t('title'), detail } : null;
}
