/** A board member's part of a box's key, kept on this device until it is used or no longer needed. */
import { get } from '$lib/api/client';
import type { Motion, SessionView } from '$lib/api/types';
import * as storage from '$features/session/protocol/storage';
import { isOver } from '$features/session/sessions';
import type { Seat } from '../belenios/pedersen';

/** What each round made, so that a reload or a second tab sends the same bytes. */
export interface Rounds {
  seat: Seat;
  cert: string;
  polynomial?: { certs: string[]; text: string };
  key?: { secret: string; text: string };
  /** The one election that this device has signed. */
  signed?: { election: string; trustees: string };
}

export interface Place {
  account: string;
  session: string;
  box: string;
}

/** The share replaces the rounds, and with them every secret. */
export interface Part extends Place {
  /** The time and the end of the log when it was made. */
  made: number;
  seq: number;
  rounds?: Rounds;
  share?: { tally: string; text: string };
}

/** No session lasts so long. */
const LONGEST_MS = 24 * 3600_000;

// Beside the device keys: a new store would lock tabs of the release before out of the database.
const keyOf = ({ account, box }: Place) => `box:${account}/${box}`;
const everyKey = () => IDBKeyRange.bound('box:', 'box;');

export const readPart = (place: Place) => storage.read<Part>('keys', keyOf(place));

const readParts = () =>
  storage.run(['keys'], 'readonly', (at) => at('keys').getAll(everyKey()) as IDBRequest<Part[]>);

/** Reads and writes in one transaction, so that of two tabs the second sees what the first did. */
export async function changePart(
  place: Place,
  change: (kept: Part | undefined) => Part | undefined,
): Promise<Part | undefined> {
  let changed: Part | undefined;
  await storage.run(['keys'], 'readwrite', (at) => {
    const request = at('keys').get(keyOf(place)) as IDBRequest<Part | undefined>;
    request.onsuccess = () => {
      changed = change(request.result);
      if (changed) at('keys').put(changed, keyOf(place));
    };
    return request;
  });
  return changed;
}

export const erasePart = (place: Place) => storage.remove('keys', keyOf(place));

export const eraseAllParts = () =>
  storage.run(['keys'], 'readwrite', (at) => at('keys').delete(everyKey()));

function awaitsOpening({ box, state, paper, item_id }: Motion, { items }: SessionView): boolean {
  if (state !== 'proposed') return state === box?.stage;
  const left = items.some((one) => one.item.id === item_id && one.state === 'done');
  return !left && !paper?.replaced;
}

/** The motions whose box still needs this member's part. */
export function needingMe(view: SessionView): Motion[] {
  const { me, stage, motions } = view;
  if (!me || isOver({ stage })) return [];
  return motions.filter(
    (motion) =>
      motion.box?.board.includes(me) &&
      !motion.box.opened_by.includes(me) &&
      awaitsOpening(motion, view),
  );
}

/** Erases this member's parts of boxes that the view shows to be void, replaced or opened. */
export async function eraseUnneeded(account: string, view: SessionView) {
  const needed = needingMe(view).map(({ box }) => box?.id);
  for (const part of await readParts()) {
    const here = part.account === account && part.session === view.id;
    // Another tab may already have a newer view, and a part for a box that this one lacks.
    if (here && part.seq <= view.head.seq && !needed.includes(part.box)) await erasePart(part);
  }
}

/** On any page, for a member who left the session before its box was opened. */
export async function eraseStaleParts(account: string | undefined) {
  const parts = await readParts();
  const old = (part: Part) => Date.now() - part.made > LONGEST_MS;
  for (const part of parts.filter(old)) await erasePart(part);
  const own = parts.filter((part) => part.account === account && !old(part));
  for (const session of new Set(own.map((part) => part.session))) {
    await eraseUnneeded(account!, await get(`/api/sessions/${session}/view`));
  }
}

/** Whether a box may still wait for a part that signing out would erase. */
export async function holdsPart(account: string | undefined): Promise<boolean> {
  await eraseStaleParts(account).catch(() => {});
  return (await readParts()).length > 0;
}
