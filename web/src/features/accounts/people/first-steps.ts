/** The checklist that leads a cell to its first session. */
import type { Authorisation, EligibilityView, Member, SessionListed } from '$lib/api/types';
import { texts } from '$lib/i18n';
import type { Step } from '$lib/ui/steps';
import { firstSteps } from '$texts/vi/first-steps';
import { isValidToday } from '$features/session/agenda';

const t = texts(firstSteps);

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
