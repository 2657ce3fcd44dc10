/** The text that says how a draft stands. A party group's vote is an opinion, and adopts nothing. */
import type { SessionView } from '$lib/api/types';

type State = NonNullable<SessionView['drafts']>[number]['state'];

export const stateKey = (state: State, kind: SessionView['kind']) =>
  kind === 'group' && (state === 'adopted' || state === 'rejected')
    ? (`state.group.${state}` as const)
    : (`state.${state}` as const);
