/** What the dialog asks when an officer passes a petition to the body above. */
import { texts } from '$lib/i18n';
import { exchange } from '$texts/vi/exchange';

const t = texts(exchange);

export const passing = (
  { id, text, above = '' }: { id: string; text: string; above?: string },
  send: (body: { id: string; note: string }) => Promise<unknown>,
) => ({
  draft: `pass ${id}`,
  title: t('pass', { body: above }),
  about: t('pass.about', { text }),
  label: t('pass.note'),
  maxlength: 1000,
  send: (note: string) => send({ id, note }),
});
