/** A person's telephone call in the session's view. */
import type { SessionView } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { telephone } from '$texts/vi/telephone';

export const callOf = (view: SessionView, person: string | undefined) =>
  view.telephones?.calls.find((call) => call.person === person);

/** Why nobody can vouch for this caller's voice yet, or null. */
export function whyUnheard(view: SessionView, person: unknown): SessionView['next']['blocked'] {
  const caller = view.people.find(({ id }) => id === person);
  if (!caller || caller.microphone) return null;
  const t = texts(telephone);
  const reason = t('muted', { name: caller.name });
  return { code: 'caller_muted', reason, remedy: t('unmute'), arithmetic: '' };
}

/** Empty without a call. */
export function callStatus(view: SessionView, person: string | undefined): string {
  const call = callOf(view, person);
  return call ? texts(telephone)(call.stage) : '';
}
