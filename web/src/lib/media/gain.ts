/** The gain of a voice in Web Audio, in the live call and in the player. */

/** The time constant of a change in gain, in seconds. A sudden change would click. */
const SMOOTHING = 0.03;

export const factorOf = (decibels: number) => 10 ** (decibels / 20);

export function setGain(amplifier: GainNode, factor: number) {
  amplifier.gain.setTargetAtTime(factor, amplifier.context.currentTime, SMOOTHING);
}
