/** How many of a notice's recipients have read it. */
import type { components } from '$lib/api/schema';
import { texts } from '$lib/i18n';
import { notices } from '$texts/vi/notices';

export type Reader = components['schemas']['NoticeReader'];

export const readCount = (recipients: Reader[]) =>
  texts(notices)('count', {
    read: recipients.filter((one) => one.read_at).length,
    n: recipients.length,
  });
