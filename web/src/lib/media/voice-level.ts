/** Finds the gain that brings one live voice to the loudness of the others. Levels are in dBFS. */

/** A voice within this range plays as it arrives. Browsers send most voices within it. */
const QUIETEST_LEVEL = -24;
const LOUDEST_LEVEL = -18;
const MAX_GAIN_DB = 20;
/** Anything quieter is not taken for a voice. */
const NOISE_LEVEL = -55;
/** Speech rises this far above the pauses between its words; a fan or a hiss does not. */
const SPEECH_CONTRAST_DB = 12;

// In readings, of which there are ten a second.
const BACKGROUND_READINGS = 20;
/** A cough or a knock is shorter, and sets no gain. */
const FIRST_READINGS = 5;
/** The voice's level follows about this much speech, so also a room's change of speaker. */
const AVERAGED_READINGS = 20;
/** A gain is held through a pause of this length. */
const HELD_READINGS = 12;

export class VoiceLevel {
  #recentLevels: number[] = [];
  #voicePower = 0;
  #speechReadings = 0;
  #readingsSinceSpeech = Infinity;

  /** Takes the mean square of the latest samples, and returns the gain in decibels. */
  gainAfter(power: number): number {
    if (this.#isSpeech(decibels(power))) {
      this.#speechReadings += 1;
      this.#readingsSinceSpeech = 0;
      const weight = 1 / Math.min(this.#speechReadings, AVERAGED_READINGS);
      this.#voicePower += (power - this.#voicePower) * weight;
    } else {
      this.#readingsSinceSpeech += 1;
    }
    if (this.#speechReadings < FIRST_READINGS) return 0;
    const level = decibels(this.#voicePower);
    if (level > LOUDEST_LEVEL) return LOUDEST_LEVEL - level;
    if (level > QUIETEST_LEVEL || this.#readingsSinceSpeech > HELD_READINGS) return 0;
    return Math.min(QUIETEST_LEVEL - level, MAX_GAIN_DB);
  }

  #isSpeech(level: number): boolean {
    this.#recentLevels = [...this.#recentLevels, level].slice(-BACKGROUND_READINGS);
    // The silence of a muted or interrupted track says nothing about the speaker's room.
    const background = Math.min(...this.#recentLevels.filter((recent) => recent > -100));
    return level > NOISE_LEVEL && level > background + SPEECH_CONTRAST_DB;
  }
}

const decibels = (power: number) => 10 * Math.log10(power);
