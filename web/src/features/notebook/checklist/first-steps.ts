/** What a cell needs before it convenes for the first time. */
import type { components } from '$lib/api/schema';
import type { Authorisation, EligibilityView, MemberAccess } from '$lib/api/types';
import { texts } from '$lib/i18n';
import type { Step } from '$lib/ui/steps';
import { firstSteps } from '$texts/vi/first-steps';
import { needsInvitation } from '$features/accounts/people/invitees';
import { isValidToday } from '$features/session/agenda';

const t = texts(firstSteps);
const ACCESS = '/dang-vien/vao-duoc';

export interface NewCell {
  members: readonly MemberAccess[];
  permits: readonly Authorisation[];
  eligibility: Pick<EligibilityView, 'cannot_meet' | 'needed'>;
  enrolment: components['schemas']['CellEnrolment'];
}

export function leadersSteps(cell: NewCell, enterReasons: () => void): Step[] {
  const { cannot_meet: away, needed } = cell.eligibility;
  const reasons: Step = {
    label: t('reasons'),
    help: t('reasons.help', { away, needed }),
    done: away >= needed,
    act: { label: t('reasons.do'), press: enterReasons },
  };
  const enrolment = cell.enrolment.paired ? [enrolmentStep(cell)] : [];
  return [invitationStep(cell), reasons, permitStep(cell), ...enrolment];
}

function invitationStep({ members }: NewCell): Step {
  const inside = members.filter(({ stage }) => stage === 'in').length;
  const waits = !members.some(needsInvitation);
  return {
    label: t('invite'),
    help: t('invite.help', { n: inside, of: members.length }),
    done: inside === members.length,
    waits,
    act: { label: t(waits ? 'invite.show' : 'invite.do'), href: ACCESS },
  };
}

function permitStep({ permits, enrolment: { paired } }: NewCell): Step {
  return {
    label: t('permit'),
    help: t(paired ? 'permit.awaited' : 'permit.unpaired'),
    done: permits.some(isValidToday),
    waits: paired,
    act: { label: t(paired ? 'permit.paper' : 'permit.do'), href: '/buoi-hop/truc-tuyen' },
  };
}

function enrolmentStep({ members, enrolment: { enrolled } }: NewCell): Step {
  const n = members.filter(({ id }) => enrolled?.includes(id)).length;
  const count = enrolled ? ` ${t('enrol.count', { n, of: members.length })}` : '';
  return {
    label: t('enrol'),
    help: t('enrol.help') + count,
    done: n === members.length,
    waits: true,
  };
}
