/** Groups those who are checked in by where they take part. */
import type { Person, SessionView } from '$lib/api/types';
import type { Site } from '$features/session/site-of';

export interface SiteGroup {
  /** Null for those who attend online. */
  site: Site | null;
  people: Person[];
  present: number;
}

/** Leaves out places where nobody is checked in. */
export function groupBySite(view: SessionView): SiteGroup[] {
  if (!view.sites?.length) return [];
  const checkedIn = view.people.filter((person) => person.checked_in);
  const isAt = (site: Site | null, person: Person) =>
    site
      ? person.place === 'in_room' && site.people.includes(person.id)
      : person.place === 'remote';
  return [...view.sites, null].flatMap((site) => {
    const people = checkedIn.filter((person) => isAt(site, person));
    const present = people.filter((person) => person.attendance === 'present').length;
    return people.length ? [{ site, people, present }] : [];
  });
}
