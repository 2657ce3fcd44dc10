/**
 * Finds the chair's new orders to mute. The engine mutes only what it receives, and so misses a
 * microphone that is opening, reconnecting or paused for a slip.
 */
import type { SessionView } from '$lib/api/types';

export type Orders = Pick<SessionView, 'all_muted' | 'my_mutes' | 'me' | 'floor' | 'stage'>;

const SOURCES = ['camera', 'screen', 'microphone'] as const;

export class MuteOrders {
  /** The log entry of the last order to mute all that this device knows. */
  #all: number | undefined;
  /** The same for orders to mute this member, by source. */
  #own: Orders['my_mutes'] | undefined;
  #heldFloor = false;
  #stage: Orders['stage'] | undefined;

  /** Whether a recess has begun since the last call. */
  recessBegan({ stage }: Orders): boolean {
    const before = this.#stage ?? stage;
    this.#stage = stage;
    return stage === 'recess' && before !== stage;
  }

  /** What to switch off since the last call. */
  take({ all_muted: order, my_mutes: mutes, me, floor }: Orders) {
    const [all, own] = [this.#all, this.#own];
    [this.#all, this.#own] = [order?.seq ?? 0, mutes];
    const due = new Set(
      SOURCES.filter((source) => own && (mutes?.[source] ?? 0) > (own[source] ?? 0)),
    );
    // An order can arrive late, when its member has been given the floor.
    const holdsFloor = !!me && floor?.person === me;
    if (holdsFloor && !this.#heldFloor) due.delete('microphone');
    this.#heldFloor = holdsFloor;
    const spared = !me || order?.spared.includes(me) || holdsFloor;
    if (order && all !== undefined && order.seq > all && !spared) due.add('microphone');
    return due;
  }
}
