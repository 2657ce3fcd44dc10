/** How far an invitation has got. */
import type { MemberAccess } from '$lib/api/types';

/** Whether an invitation is on its way to this person, or has been used. */
export const isInvited = ({ stage }: Pick<MemberAccess, 'stage'>): boolean =>
  !['uninvited', 'expired', 'failed'].includes(stage);

export const needsInvitation = (member: MemberAccess): boolean =>
  member.may_invite && !isInvited(member);
