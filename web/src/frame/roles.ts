/** The roles that a person can work in, and the places of each. */
import type { Me } from '$lib/api/types';
import { cellsOf } from '$lib/state/cell.svelte';
import type { Place } from '$lib/browser/router.svelte';

export type Listed = Exclude<Place, 'any' | 'inbox'>;

export const ADDRESSES: Record<Listed, string> = {
  month: '/',
  sessions: '/buoi-hop',
  members: '/dang-vien',
  documents: '/van-ban',
  tasks: '/cong-viec',
  board: '/cap-tren',
  cells: '/cap-tren/chi-bo',
  summary: '/cap-tren/tong-hop',
  accounts: '/quan-tri',
  bodies: '/quan-tri/cap-uy',
  followers: '/quan-tri/theo-doi',
  peers: '/quan-tri/ket-noi',
  rules: '/quan-tri/quy-dinh',
  audit: '/quan-tri/nhat-ky',
  server: '/quan-tri/may-chu',
};

interface Kind {
  /** The first is where the role begins. */
  places: readonly [Listed, ...Listed[]];
  /** Its page of the guide. */
  guide: string;
}

const LEADER: Kind = {
  places: ['month', 'sessions', 'members', 'documents', 'tasks'],
  guide: 'bi-thu',
};
const KINDS = {
  member: { places: ['month', 'sessions', 'documents', 'tasks'], guide: 'dang-vien' },
  secretary: LEADER,
  deputy: LEADER,
  officer: { places: ['board', 'cells', 'summary'], guide: 'can-bo' },
  administrator: {
    places: ['accounts', 'bodies', 'peers', 'rules', 'audit', 'server'],
    guide: 'su-co',
  },
  body_administrator: { places: ['accounts', 'bodies', 'followers', 'rules'], guide: 'su-co' },
} satisfies Record<string, Kind>;

export interface Role extends Kind {
  kind: keyof typeof KINDS;
  /** The cell's id for a role in a cell, else the kind. */
  key: string;
  /** The name of the cell, of the body or of the installation. */
  where: string;
}

export function rolesOf(me: Me | null, installation = ''): Role[] {
  const needless: Partial<Record<Listed, boolean>> = {
    bodies: !me?.has_bodies,
    followers: me?.installation?.kind !== 'committee',
  };
  const role = (kind: Role['kind'], key: string, where: string): Role => {
    // An officer with bodies below begins with those.
    const above = kind === 'officer' && held(kind).some((one) => one.bodies_below);
    const first = above ? 'summary' : KINDS[kind].places[0];
    const others = KINDS[kind].places.filter((place) => place !== first && !needless[place]);
    const places = [first, ...others] as const;
    return { ...KINDS[kind], places, kind, key, where };
  };
  const held = (kind: Role['kind']) => me?.roles.filter((one) => one.role === kind) ?? [];
  const bodiesOf = (kind: Role['kind']) =>
    me?.has_bodies && kind !== 'administrator' ? held(kind).map((one) => one.body_name) : [];
  const administers = held('administrator').length ? 'administrator' : 'body_administrator';
  return [
    ...cellsOf(me).map((cell) => role(cell.role, cell.id, cell.name)),
    ...(['officer', administers] as const)
      .filter((kind) => held(kind).length)
      .map((kind) => role(kind, kind, bodiesOf(kind).join(', ') || installation)),
  ];
}

/** The role that a page is shown in: one that has its place, and of those the first preferred. */
export function roleAt(roles: Role[], place: Place, preferred: string[]): Role | undefined {
  const listed = place === 'inbox' ? 'board' : place;
  const having = roles.filter((role) => role.places.some((one) => one === listed));
  const among = having.length ? having : roles;
  return preferred.flatMap((key) => among.filter((role) => role.key === key))[0] ?? among[0];
}
