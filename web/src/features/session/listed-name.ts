/** As `listed_name` in server/session/minutes/phrases.py. */
import type { SessionView } from '$lib/api/types';
import { t } from '$texts/vi/result';

/** With the member's number in the session's roster, if another member has the same name. */
export function listedName(view: Pick<SessionView, 'people'> | null | undefined, id: string) {
  const people = view?.people ?? [];
  const at = people.findIndex((one) => one.id === id);
  const name = people[at]?.name ?? '';
  const shared = people.some((one) => one.id !== id && one.name === name);
  return shared ? t('namesake', { name, n: at + 1 }) : name;
}
