/** The checklists that lead a new installation, and then its cell, to a first session. */
import type {
  Authorisation,
  Cell,
  EligibilityView,
  Member,
  Peer,
  SessionListed,
  StaffPerson,
} from '$lib/api/types';
import { texts } from '$lib/i18n';
import type { Step } from '$lib/ui/steps';
import { firstSteps } from '$texts/vi/first-steps';
import { isValidToday } from '$features/session/agenda';

const t = texts(firstSteps);

interface Begun {
  /** The first of them, if there is any, and its people. */
  cell: Cell | undefined;
  members: readonly Member[];
  peers: readonly Peer[];
}

interface Acts {
  add: () => void;
  give: (cell: Cell) => void;
  invite: (member: Member) => void;
}

export function administratorsSteps({ cell, members, peers }: Begun, acts: Acts): Step[] {
  const here = members.filter((member) => !member.left_at);
  const leads = here.filter((member) => member.roles.includes('secretary'));
  const entered = leads.some((member) => member.has_factor);
  const invited = leads[0];
  return [
    {
      label: t('cell.cell'),
      done: !!cell,
      act: { label: t('cell.do'), press: acts.add },
    },
    {
      label: t('cell.members'),
      help: t('cell.members.help'),
      done: here.length > 0,
      act: cell && { label: t('cell.members.do'), href: `/quan-tri/chi-bo/${cell.id}` },
    },
    {
      label: t('cell.lead'),
      help: t('cell.lead.help'),
      done: leads.length > 0,
      act:
        cell && here.length
          ? { label: t('cell.lead.do'), press: () => acts.give(cell) }
          : undefined,
    },
    {
      label: t('cell.enter'),
      help: invited && t('cell.enter.help', { name: invited.name }),
      done: entered,
      act: invited && { label: t('enter.do'), press: () => acts.invite(invited) },
    },
    pairingStep('cell', peers),
  ];
}

export function committeesSteps(
  staff: readonly StaffPerson[],
  peers: readonly Peer[],
  acts: { add: () => void; invite: (person: StaffPerson) => void },
): Step[] {
  const officers = staff.filter((one) => one.roles.some(({ role }) => role === 'officer'));
  const invited = officers[0];
  return [
    {
      label: t('committee.officer'),
      help: t('committee.officer.help'),
      done: !!invited,
      act: { label: t('cell.do'), press: acts.add },
    },
    {
      label: t('committee.enter'),
      help: invited && t('committee.enter.help', { name: invited.name }),
      done: officers.some((one) => one.state !== 'new'),
      act: invited && { label: t('enter.do'), press: () => acts.invite(invited) },
    },
    pairingStep('committee', peers),
  ];
}

const pairingStep = (kind: 'cell' | 'committee', peers: readonly Peer[]): Step => ({
  label: t(`${kind}.peer`),
  help: t(`${kind}.peer.help`),
  done: peers.some((peer) => peer.confirmed),
  act: { label: t('peer.do'), href: '/quan-tri/ket-noi' },
});

/** Until a session is summoned: by then the leaders know the way. */
export function leadersSteps(
  permits: readonly Authorisation[],
  members: readonly Member[],
  { cannot_meet: away, needed }: Pick<EligibilityView, 'cannot_meet' | 'needed'>,
  [draft]: readonly SessionListed[],
): Step[] {
  const without = members.filter((member) => !member.left_at && !member.has_factor).length;
  return [
    {
      label: t('permit'),
      done: permits.some(isValidToday),
      act: { label: t('permit.do'), href: '/buoi-hop/truc-tuyen' },
    },
    {
      label: t('reasons'),
      help: t('reasons.help', { away, needed }),
      done: away >= needed,
      act: { label: t('cards.do'), href: '/dang-vien' },
    },
    {
      label: t('cards'),
      help: t('cards.help', { n: without }),
      done: !without,
      act: { label: t('cards.do'), href: '/dang-vien' },
    },
    {
      label: t('summons'),
      done: false,
      act: draft
        ? { label: t('summons.go_on'), href: `/phien/${draft.id}` }
        : { label: t('summons.do'), href: '/buoi-hop/moi' },
    },
  ];
}
