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

/** Names each recipient once. `partly`: has read the notice, but not opened all of its files. */
export function namesByState(
  recipients: Pick<Reader, 'name' | 'read_at'>[],
  files: { unopened: number[] }[],
) {
  const unopened = new Set(files.flatMap((file) => file.unopened));
  const names: Record<'unread' | 'partly' | 'read', string[]> = {
    unread: [],
    partly: [],
    read: [],
  };
  for (const [i, { name, read_at }] of recipients.entries())
    names[!read_at ? 'unread' : unopened.has(i) ? 'partly' : 'read'].push(name);
  return names;
}
