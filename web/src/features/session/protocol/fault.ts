/** Messages for a log that fails verification. */
import { texts } from '$lib/i18n';
import { history } from '$texts/vi/history';
import type { Fault } from './chain';

/** What is wrong and what to do, for a member and for who leads the session. */
export interface Alarm {
  title: string;
  why: string;
  titleDesk: string;
  whyDesk: string;
}

const t = texts(history);

export const alarm = (fault: Fault): Alarm => ({
  title: plainTitle(fault),
  why: t('why'),
  titleDesk: faultTitle(fault),
  whyDesk: t('whyDesk'),
});

function plainTitle({ why }: Fault): string {
  switch (why) {
    case 'changed':
    case 'unlinked':
    case 'hash':
      return t('differs');
    case 'key':
    case 'signature':
    case 'answer':
      return t('unsure');
    case 'witness':
      return t('unsureAbove');
  }
}

export function faultTitle({ why, at: line }: Fault): string {
  switch (why) {
    case 'changed':
    case 'unlinked':
    case 'hash':
      return t('changed', { line });
    case 'key':
      return t('key');
    case 'signature':
    case 'answer':
    case 'witness':
      return t(why, { line });
  }
}
