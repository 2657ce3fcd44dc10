/** Finds current members whom screens and minutes could not tell apart. */
import type { Member } from '$lib/api/types';

/** Each name that several current members bear, once. */
export function sharedNames(members: Pick<Member, 'name' | 'left_at'>[]): string[] {
  const names = members.filter((one) => !one.left_at).map((one) => one.name);
  return [...new Set(names.filter((name, at) => names.indexOf(name) !== at))];
}
