/** Finds the demo's person of this address or name, to fill in the sign-in form. */
import { get } from '$lib/api/client';
import type { DemoPerson } from '$lib/api/types';

export async function demoPerson(name?: string): Promise<DemoPerson | undefined> {
  const { people } = await get('/api/demo/people');
  if (name) return people.find((person) => person.name === name);
  return people.find((person) => new URL(person.url).host === location.host) ?? people[0];
}
