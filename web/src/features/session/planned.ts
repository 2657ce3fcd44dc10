/** The planned roles of a session, in words. */
import type { SessionDetail } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { member } from '$texts/vi/member';

const t = texts(member);

export const plannedRoles = ({ chair_name, minute_taker_name }: SessionDetail): string =>
  [
    chair_name && t('plannedChair', { name: chair_name }),
    minute_taker_name && t('plannedSecretary', { name: minute_taker_name }),
  ]
    .filter(Boolean)
    .join(' ');

/** A state secret has no text, and a resolution has its draft instead. */
export const takesText = ({ contents, decision }: SessionDetail['items'][number]): boolean =>
  !contents?.includes('state_secret') && decision !== 'resolution';

export const itemPlan = ({
  minutes,
  presenter_name: name,
}: SessionDetail['items'][number]): string =>
  name ? t('presented', { name, minutes }) : t('minutes', { minutes });
