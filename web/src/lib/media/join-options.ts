/** The options with which a member joins the media room, and the source of its token. */
import { post } from '$lib/api/client';
import type { MediaToken } from '$lib/api/types';

/** How this device entered a session's room, so that a reload comes back the same way. */
export interface JoinOptions {
  camera: boolean;
  microphone: boolean;
  pictures: boolean;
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

/** Where the room's token comes from: a fresh one for joining and for coming back. */
export function tokenSource(session: string): () => Promise<MediaToken> {
  return () => post(`/api/sessions/${session}/media-token`);
}
