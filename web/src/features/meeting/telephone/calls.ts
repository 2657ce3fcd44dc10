/** A person's telephone call in the session's view. */
import type { SessionView } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { telephone } from '$texts/vi/telephone';

export const callOf = (view: SessionView, person: string | undefined) =>
  view.telephones?.calls.find((call) => call.person === person);

/** Empty without a call. */
export function callStatus(view: SessionView, person: string | undefined): string {
  const call = callOf(view, person);
  return call ? texts(telephone)(call.stage) : '';
}
