/** Lists of bodies, for choosing and for searching. */
import { matchesText } from '$lib/i18n/search';

/** What every list of bodies has. A parent that is not in the list is ignored. */
export interface Listed {
  id: string;
  name: string;
  parent_id?: string | null;
  code?: string;
  former_names?: string[];
  until?: string | null;
}

export const existing = <B extends Listed>(bodies: B[]): B[] => bodies.filter((one) => !one.until);

/** Whether the body's name, a former name or its code has what was typed. */
export const matchesBody = (body: Listed, typed: string): boolean =>
  [body.name, body.code ?? '', ...(body.former_names ?? [])].some((one) => matchesText(one, typed));

/** Each body's name. Namesakes get their parent's name too. */
export function labelsOf(bodies: Listed[]): Map<string, string> {
  const names = new Map(bodies.map((one) => [one.id, one.name]));
  const uses = new Map<string, number>();
  for (const { name } of bodies) uses.set(name, (uses.get(name) ?? 0) + 1);
  return new Map(
    bodies.map(({ id, name, parent_id }) => {
      const parent = uses.get(name) !== 1 && names.get(parent_id ?? '');
      return [id, parent ? `${name} (${parent})` : name];
    }),
  );
}

/** The ids of a body and of all below it. */
export function subtree(bodies: Listed[], top: string): Set<string> {
  const found = new Set([top]);
  for (const upper of found) {
    for (const one of bodies) if (one.parent_id === upper) found.add(one.id);
  }
  return found;
}
