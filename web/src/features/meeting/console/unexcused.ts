/** Tells the chair who will be recorded as absent without a reason. */
import { t } from '$texts/vi/chair';

/** More names would push the bar's buttons over the page on a phone. */
const MOST_NAMES = 3;

/** Empty if nobody will be. */
export function unexcusedLine(people: readonly { name: string }[]): string {
  if (!people.length) return '';
  const named = people.slice(0, MOST_NAMES);
  const names = named.map((person) => person.name).join(', ');
  const more = people.length - named.length;
  return more ? t('step.unexcused.many', { names, more }) : t('step.unexcused', { names });
}
