/** When a page may be reloaded for a new build without anybody losing anything. Pure. */

export interface SessionActivity {
  /** A vote or the roll call is open. */
  deciding: boolean;
  /** A ballot or a command awaits the server's answer. */
  sending: boolean;
  speaking: boolean;
}

export interface Activity {
  /** Null outside a session. */
  session: SessionActivity | null;
  /** Milliseconds since the last press at this address; Infinity without one. */
  idle: number;
  /** There is unsent text, an open dialog or a button at work. */
  unfinished: boolean;
  /** A part of the old page could not be loaded, and will not come without a reload. */
  broken: boolean;
}

/** In a session, so that the page does not go away under a finger. */
const PAUSE_MS = 10_000;

/** `offer`: show a button, and leave the moment to the person. */
export function nextStep({ session, idle, unfinished, broken }: Activity) {
  // Any press may have brought up something that is shown only once, such as a card of codes.
  if (!session) return idle === Infinity && !unfinished ? 'reload' : 'offer';
  if (session.sending) return 'wait';
  // The part that is missing may be the ballot itself.
  if (session.deciding && !broken) return 'wait';
  if (unfinished || session.speaking) return 'offer';
  return idle < PAUSE_MS ? 'wait' : 'reload';
}
