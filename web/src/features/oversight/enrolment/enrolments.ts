/** A cell's enrolments, loaded once for all the officer's controls on a page. */
import type { components } from '$lib/api/schema';
import type { Resource } from '$lib/state/resource.svelte';

type S = components['schemas'];
export type MemberEnrolment = S['MemberEnrolment'];
export type EnrolledDevice = S['EnrolledDevice'];
export type EnrolmentCards = S['EnrolmentCards'];
export type Enrolments = Resource<S['CellEnrolments']>;
export type CellUrl = `/api/officer/cells/${string}/${string}`;

const inForce = (member: MemberEnrolment): EnrolledDevice[] =>
  member.devices.filter((one) => !one.revoked_at);

export function stateOf(member: MemberEnrolment) {
  const devices = inForce(member);
  if (devices.some((one) => one.doubt)) return 'check';
  if (devices.some((one) => one.shared_with.length || one.shared_elsewhere)) return 'shared';
  if (devices.length) return 'enrolled';
  return member.invitations.length ? 'invited' : 'none';
}
