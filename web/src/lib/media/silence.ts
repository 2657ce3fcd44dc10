/** Notices that no voice comes from whoever has the floor, by the engine's active speakers. */
import type { MediaParticipant } from './participant';
import type { Turn } from './subscriptions';

const FIRST_WORD_MS = 10_000;
/** Somebody who was heard may be listening to a question. */
const PAUSE_MS = 30_000;

type Seat = Pick<MediaParticipant, 'person' | 'room' | 'own' | 'speaking'>;
/** What this device is told: the speaker's is about itself, the chair's about the speaker. */
export type Silence = '' | 'ownSilence' | 'speakerSilence';

interface Conditions {
  /** Silence says nothing now, as without a connection. */
  excused: boolean;
  /** A tab is shared with sound, so a speaker who was heard may pause for any time. */
  clip: boolean;
}

export class SilenceWatch {
  #turn = '';
  #heard = false;
  #since = 0;

  check(
    { floor, chair, people }: Turn,
    seats: Seat[],
    { excused, clip }: Conditions,
    now: number,
  ): Silence {
    const inRoom = people?.find(({ id }) => id === floor?.person)?.place === 'in_room';
    const devices = seats.filter((seat) => seat.person === floor?.person || (inRoom && seat.room));
    const turn = floor && devices.length && !excused ? `${floor.person} ${floor.since}` : '';
    if (turn !== this.#turn) [this.#turn, this.#heard, this.#since] = [turn, false, now];
    if (devices.some((seat) => seat.speaking) || (clip && this.#heard))
      [this.#heard, this.#since] = [true, now];
    if (!turn || now - this.#since < (this.#heard ? PAUSE_MS : FIRST_WORD_MS)) return '';
    if (!inRoom && devices.some((seat) => seat.own)) return 'ownSilence';
    return seats.some((seat) => seat.own && seat.person === chair) ? 'speakerSilence' : '';
  }
}
