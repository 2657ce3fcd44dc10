/** The words for a row of the board. */
import { texts } from '$lib/i18n';
import { clock } from '$lib/i18n/format';
import { desk } from '$texts/vi/desk';
import { t } from '$texts/vi/officer';
import { shortDay } from './board';
import type { Row } from './rows';

const say = texts(desk);

export function statusText({ status, tile, meets_at }: Row): string {
  const hours = tile?.hours_late ?? 0;
  if (hours >= 48) return t('late.days', { n: Math.floor(hours / 24) });
  if (hours) return t('late.hours', { n: hours });
  return t(`status.${status}`) + (status === 'due' && meets_at ? `, ${clock(meets_at)}` : '');
}

/** In a round of party groups, a session's title ends with its group's name in parentheses. */
const titleSuffix = (title = '') => / \(.+\)$/.exec(title)?.[0] ?? '';

/** One line on why the row is urgent. */
export function reasonText({ status, meets_at, disputes = 0, tile }: Row): string {
  if (!meets_at) return '';
  const values = { day: shortDay(meets_at), time: clock(meets_at), n: disputes };
  switch (status) {
    case 'in_session':
      return tile?.item || t('line.in_session', values);
    case 'late':
    case 'overdue':
      return t(`line.${status}`, values) + titleSuffix(tile?.title);
    case 'disputed':
    case 'received':
      return t(`line.${status}`, values);
    default:
      return [t('line.accepted', values), ...remarks({ tile })].join('. ');
  }
}

/** What the columns do not say. */
export const remarks = ({ tile, othersPending }: Pick<Row, 'tile' | 'othersPending'>): string[] =>
  [
    tile?.broken_off && say('board.broken_off'),
    tile?.signatures && say(`board.signatures.${tile.signatures}`),
    tile?.corrected && t('corrected'),
    tile?.installation && say('board.installation', { name: tile.installation }),
    othersPending && t('others', { n: othersPending }),
  ].flatMap((remark) => remark || []);
