/** Says who made a version of a draft, and why. */
import { clock, day } from '$lib/i18n/format';
import type { DraftVersion } from '../protocol/draft';
import { t } from '$texts/vi/draft-stage';

export function originOf({ cause, by, asked_by, at, reason }: DraftVersion): string {
  const time = cause === 'circulated' ? `${clock(at)} ${day(at)}` : clock(at);
  const asked = asked_by && (cause === 'edited' || cause === 'amended');
  const words = asked
    ? t('cause.proposed', { name: asked_by, time })
    : t(`cause.${cause === 'amended' ? 'edited' : cause}`, { name: by, time });
  return reason ? `${words}: ${reason}` : words;
}
