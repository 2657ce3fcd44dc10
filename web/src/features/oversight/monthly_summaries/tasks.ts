/** The summaries that an officer owes, as tasks. */
import type { components } from '$lib/api/schema';
import { t } from '$texts/vi/monthly';
import { draftPage, written } from './month';

export const dueTasks = (found: components['schemas']['DueSummaries'] | null) =>
  (found?.due ?? []).map(({ id, name, month, correction }) => ({
    body: id,
    name,
    words: t(correction ? 'task.correction' : 'task.due', { month: written(month) }),
    href: draftPage(id, month),
  }));
