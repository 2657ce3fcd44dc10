/** The three steps of an officer in a new cell's first month. */
import type { components } from '$lib/api/schema';
import { day } from '$lib/i18n/format';
import { t } from '$texts/vi/first-month';

export type FirstMonth = components['schemas']['FirstMonth'];
export type StepName = 'rules' | 'authorisation' | 'devices';

export interface Step {
  name: StepName;
  done: boolean;
  detail: string;
}

export function stepsOf({ open_questions, authorisation, enrolled, members }: FirstMonth): Step[] {
  return [
    {
      name: 'rules',
      done: !open_questions,
      detail: open_questions ? t('rules.open', { n: open_questions }) : t('rules.done'),
    },
    {
      name: 'authorisation',
      done: authorisation !== null,
      detail: authorisation
        ? t('authorisation.done', { number: authorisation.number, day: day(authorisation.until) })
        : t('authorisation.open'),
    },
    {
      name: 'devices',
      done: members > 0 && enrolled === members,
      detail: members ? t('devices.count', { enrolled, members }) : t('devices.no_list'),
    },
  ];
}

/** The first step that is left. With none left it is the last, which shows who is enrolled. */
export const nextStep = (month: FirstMonth): StepName =>
  stepsOf(month).find((step) => !step.done)?.name ?? 'devices';

export const addressOf = ({ peer_id, cell_id }: FirstMonth) =>
  `/cap-tren/thang-dau/${peer_id}/${cell_id}`;

/** This year, or from October the next one, so that a first authorisation does not end at once. */
export function usualLastYear(today: string): number {
  const year = Number(today.slice(0, 4));
  return today.slice(5) < '10' ? year : year + 1;
}
