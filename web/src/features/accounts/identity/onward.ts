/** Where somebody goes who signed in from the link to a session. */
import { get } from '$lib/api/client';
import { currentAction } from '$features/session/current-action';
import { entryPath } from '$features/session/sessions';

/** The session's entrance if it is time for a member to join, or else the link itself. */
export async function onward(link: string): Promise<string> {
  const { sessions } = await get('/api/sessions');
  const session = sessions.find(({ id, reply }) => reply && link === `/phien/${id}`);
  const action = currentAction({ session, followed: [], now: Date.now() });
  return action?.kind === 'join' && !action.session.i_chair ? entryPath(action.session) : link;
}
