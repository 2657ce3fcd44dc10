/** Whom a draft offers for its roles, also before it is saved. The server checks each choice. */
import type { Member } from '$lib/api/types';
import type { Draft } from '$features/session/agenda';

export function candidates(members: Member[], { kind, participants, chair }: Draft) {
  const able = members.filter((one) => !one.suspended && !one.detained);
  const leaders = (['secretary', 'deputy'] as const).flatMap((role) =>
    able.filter((one) => kind !== 'group' && one.roles.includes(role)),
  );
  const whole = kind !== 'committee' && (kind !== 'group' || !participants.length);
  const summoned = able.filter(
    (one) => whole || participants.includes(one.id) || leaders.includes(one),
  );
  const presides = kind === 'group' ? participants[0] : chair || leaders[0]?.id;
  return { leaders, summoned, writers: summoned.filter((one) => one.id !== presides) };
}
