/** The summaries that an officer owes, as tasks. */
import type { components } from '$lib/api/schema';
import { writtenMonth } from '$lib/i18n/month';
import { t } from '$texts/vi/monthly';
import { draftPage } from './month';

export const dueTasks = (found: components['schemas']['DueSummaries'] | null) =>
  (found?.due ?? []).map(({ id, name, month, correction }) => ({
    body: id,
    name,
    words: t(correction ? 'task.correction' : 'task.due', { month: writtenMonth(month) }),
    href: draftPage(id, month),
  }));
