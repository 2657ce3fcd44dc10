/** Signs and sends one piece of speech, and says when the connection is needed for more. */
import { post } from '$lib/api/client';
import type { SessionView } from '$lib/api/types';
import { openSessions } from '$features/session/protocol/open-sessions';
import { base64url, sha256 } from '$lib/api/canonical';
import { certifiedKey, sign } from '$features/session/protocol/keys';
import { encode } from './encode';
import type { Samples } from './pcm';
import type { Span } from './spans';

export async function sendPiece(
  { account, session }: { account: string; session: string },
  { me: person, my_keys }: SessionView,
  span: Span,
  sound: Samples,
) {
  const key = await certifiedKey(session, account, my_keys);
  const file = await encode(sound);
  const bytes = await file.arrayBuffer();
  const format = file.type === 'audio/ogg' ? 'ogg' : 'wav';
  const piece = { from_ms: span.start, to_ms: span.end, format, device: key.keyId } as const;
  const about = { purpose: 'late-speech', session, person, sha256: await sha256(bytes) };
  const signature = await sign(key, { ...piece, ...about });
  const audio = base64url(bytes);
  await post(`/api/sessions/${session}/late-speech`, { ...piece, audio, signature });
}

/** The member's microphone is on, and their connection has no room for more. */
export const isSpeakingOnWeakLine = () =>
  [...openSessions].some(({ reported }) => reported.microphone && reported.line !== 'good');

/** A command is under way, a ballot may come, or the member speaks over a weak connection. */
export const mustWait = () =>
  isSpeakingOnWeakLine() ||
  [...openSessions].some(
    ({ outbox, view }) => outbox.pending.length > 0 || view?.motion?.state === 'open',
  );
