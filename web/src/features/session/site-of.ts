/** Finds the site of a member or a room device. A session with one meeting room has no sites. */
import type { SessionView } from '$lib/api/types';

export type Site = NonNullable<SessionView['sites']>[number];

export const siteOf = (view: SessionView, person: string | null | undefined) =>
  view.sites?.find((site) => site.people.includes(person ?? ''));

/** The first site is the meeting room, which has every device that no other has. */
export const siteOfDevice = (view: SessionView, device: string) =>
  view.sites?.find((site) => site.devices.includes(device)) ?? view.sites?.[0];
