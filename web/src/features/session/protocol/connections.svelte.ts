/** One shared live connection per session, kept while pages of that session follow each other. */
import { openSessions } from './open-sessions';
import { LiveSession } from './live.svelte';
import { settle } from './receipts';

interface Open {
  live: LiveSession;
  users: number;
  closing: number;
}

/** Long enough to go from one page of a session to the next. */
const LINGER_MS = 4000;
const open = new Map<string, Open>();

/** Call in a component's `$effect` root; give back what it returns when the component goes. */
export function acquireSession(
  session: string,
  account: string,
  connect = true,
): { live: LiveSession; leave: () => void } {
  if (!connect) return { live: new LiveSession(session, account), leave() {} };
  const key = `${account}/${session}`;
  let room = open.get(key);
  if (!room) {
    room = { live: new LiveSession(session, account, settle), users: 0, closing: 0 };
    open.set(key, room);
    openSessions.add(room.live);
    void room.live.start();
  }
  const mine = room;
  clearTimeout(mine.closing);
  mine.users++;
  let here = true;
  return {
    live: mine.live,
    leave() {
      // Twice would take the connection from the page that has it now.
      if (!here) return;
      here = false;
      mine.users--;
      if (mine.users > 0) return;
      mine.closing = window.setTimeout(() => {
        mine.live.stop();
        open.delete(key);
        openSessions.delete(mine.live);
      }, LINGER_MS);
    },
  };
}
