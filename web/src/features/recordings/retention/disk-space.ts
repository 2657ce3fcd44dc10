/** Estimates how long the recorder's free disk space lasts, by the same rates as the server. */
const FLOOR = 256 * 1024 * 1024; // bytes; below it no vote opens
const PER_PERSON_MINUTE = 3_750_000;
const TOLD_FROM = 90; // minutes: time to phone the administrator, and for them to act

/** Minutes left with everybody's camera on, in fives; null while that is long, or not known. */
export function minutesLeft(free: number, people: number): number | null {
  const minutes = Math.max(0, free - FLOOR) / (Math.max(1, people) * PER_PERSON_MINUTE);
  return free && minutes < TOLD_FROM ? Math.floor(minutes / 5) * 5 : null;
}
