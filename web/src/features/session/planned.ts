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

export const itemPlan = ({
  minutes,
  presenter_name: name,
}: SessionDetail['items'][number]): string =>
  name ? t('presented', { name, minutes }) : t('minutes', { minutes });
