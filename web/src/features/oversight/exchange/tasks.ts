/** What of the exchange between committees waits for an officer, as lines of their to-do list. */
import type { components } from '$lib/api/schema';
import { texts } from '$lib/i18n';
import { exchange } from '$texts/vi/exchange';

const t = texts(exchange);

export function exchangeTasks(known: components['schemas']['Exchange'] | null | undefined) {
  const petitions = (known?.referrals ?? []).filter((one) => one.body_id);
  const papers = (known?.received ?? []).filter((one) => one.is_task);
  return [
    ...petitions.map(({ id, cell_name, steps }) => ({
      id,
      title: cell_name,
      detail: t('task.petition', { body: steps.at(-1)?.body ?? '' }),
    })),
    ...papers.map(({ dispatch: { id, title } }) => ({ id, title, detail: t('task.forward') })),
  ];
}
