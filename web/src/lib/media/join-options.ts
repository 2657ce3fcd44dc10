/** The options with which a member joins the media room, and the source of its token. */
import { post } from '$lib/api/client';
import type { MediaToken } from '$lib/api/types';

/** How this device entered a session's room, so that a reload comes back the same way. */
export interface JoinOptions {
  camera: boolean;
  microphone: boolean;
  /** False saves data: no cameras of others, and compact audio. */
  pictures: boolean;
  /** Without `pictures`: the speaker's camera all the same, in its smallest layer. */
  speaker?: boolean;
  /** In the meeting room, whose own device gives picture and sound: this one joins no media. */
  here?: boolean;
}

const place = (session: string) => `join:${session}`;

export function saveJoinOptions(session: string, how: JoinOptions) {
  sessionStorage.setItem(place(session), JSON.stringify(how));
}

export function loadJoinOptions(session: string): JoinOptions | null {
  try {
    return JSON.parse(sessionStorage.getItem(place(session)) ?? 'null') as JoinOptions | null;
  } catch {
    return null;
  }
}

/** A reload keeps the data mode, and switches on nothing that was switched off since joining. */
export function keepChoices(session: string, joined: JoinOptions, now: JoinOptions) {
  const camera = joined.camera && now.camera;
  const microphone = joined.microphone && now.microphone;
  if (!loadJoinOptions(session)?.here) saveJoinOptions(session, { ...now, camera, microphone });
}

/** Where the room's token comes from: a fresh one for joining and for coming back. */
export function tokenSource(session: string): () => Promise<MediaToken> {
  return () => post(`/api/sessions/${session}/media-token`);
}
