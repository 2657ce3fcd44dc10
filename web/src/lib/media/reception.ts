/** Tells whether the others' sound arrives, from the statistics of their audio tracks. */
import type { Room } from 'livekit-client';
import { StatsMeter } from './stats';

/** With more of its packets lost, speech is certainly not understood. */
const MOST_LOSS = 0.5;

export class Reception {
  #meter = new StatsMeter();

  /**
   * Whether sound may have been sent since the last call, and little or none of it has arrived.
   *
   * Unless `isOn`, this device does not know who sends, although their packets may still come.
   */
  async isLacking(room: Room, isOn: boolean): Promise<boolean> {
    const sending = [...room.remoteParticipants.values()]
      .flatMap((one) => [...one.audioTrackPublications.values()])
      .filter((publication) => !isOn || !publication.isMuted);
    if (isOn && !sending.length) return false;
    const tracks = sending.flatMap((publication) => publication.track ?? []);
    const reports = await Promise.all(
      tracks.map((track) => track.getRTCStatsReport().catch(() => undefined)),
    );
    const { loss } = this.#meter.sample(reports.filter((report) => report !== undefined));
    return loss === null || loss > MOST_LOSS;
  }
}
