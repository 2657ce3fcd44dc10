/** Addresses that lead to a moment of a recording, in milliseconds since 1970. */

/** For a button that says "listen". A search hit names the moment alone: it may be there to be read. */
export const listenLink = (page: string, at: string) => `${page}?luc=${Date.parse(at)}&nghe`;

/** For a search hit in the transcript: its link with the transcript shown beside the player. */
export const transcriptLink = (link: string) => `${link}&chep`;
export const asksForTranscript = (search: string) => new URLSearchParams(search).has('chep');

export function momentOf(search: string): { at: number; hear: boolean } | null {
  const asked = new URLSearchParams(search);
  const written = asked.get('luc') ?? '';
  return /^\d{1,15}$/.test(written) ? { at: Number(written), hear: asked.has('nghe') } : null;
}
