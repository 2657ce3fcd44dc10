/** Maps media identities, one per device, to people. */

/** `p03` of `p03.1f9c02ab`, or a guest's pseudonym; null for whatever is not a person. */
export const personOf = (identity: string): string | null =>
  /^(p\d+|g[\da-f]{11})(?=$|\W)/.exec(identity)?.[0] ?? null;

/** The camera and microphone of the meeting room. */
export const isRoomDevice = (identity: string): boolean => /^room(?=$|\W)/.test(identity);

/** An officer at a session of law 3 or earlier, who sends nothing. */
export const isGuest = (identity: string): boolean => identity.startsWith('guest.');
