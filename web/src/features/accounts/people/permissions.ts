/** What the user may do to a member's account; mirrors the server, so that no button is refused. */
import type { Me, Member } from '$lib/api/types';

interface Permissions {
  leads: boolean;
  invite: boolean;
  card: boolean;
}

export function permissionsOver(member: Member, me: Me | null): Permissions {
  const has = (role: string, cell: string | null) =>
    !!me?.roles.some((held) => held.role === role && held.cell_id === cell);
  const secretary = has('secretary', member.cell_id);
  const leads = secretary || has('deputy', member.cell_id);
  const covered = secretary ? ['secretary', 'deputy'] : ['deputy'];
  const own = member.account_id === me?.account_id;
  const card = leads && (own || member.roles.every((role) => covered.includes(role)));
  const inCellOnly = member.roles.every((role) => role === 'secretary' || role === 'deputy');
  const administers = has('administrator', null) || (inCellOnly && has('body_administrator', null));
  return { leads, invite: card || administers, card };
}
