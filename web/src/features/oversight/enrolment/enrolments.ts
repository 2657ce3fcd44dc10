/** A cell's enrolments, loaded once for all the officer's controls on a page. */
import type { components } from '$lib/api/schema';
import type { Resource } from '$lib/state/resource.svelte';

type S = components['schemas'];
export type MemberEnrolment = S['MemberEnrolment'];
export type EnrolledDevice = S['EnrolledDevice'];
export type EnrolmentCards = S['EnrolmentCards'];
export type CellEnrolments = S['CellEnrolments'];
export type Enrolments = Resource<CellEnrolments>;
export type CellUrl = `/api/officer/cells/${string}/${string}`;

export const hallPage = (peer: string, cell: string) =>
  `/cap-tren/chi-bo/${encodeURIComponent(peer)}/${encodeURIComponent(cell)}/dang-ky-may`;

const inForce = (member: MemberEnrolment) => member.devices.filter((one) => !one.revoked_at);

/** The member's phones that an officer must check, oldest first. */
export const heldDevices = (member: MemberEnrolment) => inForce(member).filter((one) => one.doubt);

/** The held phones that a stranger may have enrolled. One that was lost keeps its earlier answers. */
export const unprovenDevices = (member: MemberEnrolment) =>
  heldDevices(member).filter((one) => one.doubt !== 'recovered');

/** What the member's row shows. A held phone comes first, because the officer must act on it. */
export function stateOf(member: MemberEnrolment) {
  if (heldDevices(member).length) return 'held';
  if (member.is_enrolled) return 'enrolled';
  return member.invitations.length ? 'invited' : 'none';
}

/**
 * Counts today's members. `missing` have no phone; `uninvited` have no code either. A member with
 * a trusted phone and a held one is both `enrolled` and `held`.
 */
export function countEnrolments(members: readonly MemberEnrolment[]) {
  const current = members.filter((member) => !member.has_left);
  const states = current.map(stateOf);
  const count = (wanted: ReturnType<typeof stateOf>) =>
    states.filter((state) => state === wanted).length;
  return {
    enrolled: current.filter((member) => member.is_enrolled).length,
    held: count('held'),
    missing: count('invited') + count('none'),
    uninvited: count('none'),
    all: states.length,
  };
}
