/** Chooses the one thing that a device says about its line. */
import type { Person } from '$lib/api/types';
import type { Link } from '$lib/media/machine';
import type { OutageCause } from '$lib/media/outage';
import type { MediaRoom } from '$lib/media/room.svelte';
import type { Voice } from '$lib/media/voice';

export interface LineFacts {
  /** The page's own socket is silent, so the view may be out of date. */
  pageLost: boolean;
  link: Link;
  outage: OutageCause | null;
  /** The server itself cannot reach its media engine. */
  engineDown: boolean;
  voice: Voice;
  /** Paused by this device for its line, or in part by the engine. */
  pictures: 'shown' | 'paused' | 'somePaused';
}

export type Line =
  | 'fine'
  | 'unheard'
  | 'pageLost'
  | 'offline'
  | 'lost'
  | 'server'
  | 'blocked'
  | 'unexplained'
  | 'reconnecting'
  | 'joining'
  | 'soundOnly'
  | 'somePaused';

export function lineOf(facts: LineFacts): Line {
  const { pageLost, link, engineDown, voice, pictures } = facts;
  if (voice === 'cutOff') return 'unheard';
  // Sound goes on while only the engine's signalling reconnects.
  const outage = voice === 'heard' ? null : facts.outage;
  if (outage === 'offline') return 'offline';
  if (pageLost) return link === 'on' || voice === 'heard' ? 'pageLost' : 'lost';
  if (outage === 'briefly') return link === 'lost' ? 'reconnecting' : 'joining';
  if (outage) return engineDown || outage === 'refused' ? 'server' : outage;
  if (pictures === 'paused') return 'soundOnly';
  return pictures === 'somePaused' ? 'somePaused' : 'fine';
}

/** Whether a speaker may be told both that they count as present and that they are heard. */
export function isPresentAndHeard(facts: LineFacts, attendance?: Person['attendance']): boolean {
  const isPresent = !facts.pageLost && attendance === 'present';
  return isPresent && facts.voice === 'heard' && !facts.engineDown;
}

export function lineFacts(
  media: MediaRoom | null,
  engineDown: boolean,
  pageLost = false,
): LineFacts {
  const somePaused = media?.seats.some((seat) => seat.paused.length);
  // The engine also acknowledges a microphone that picks up nothing.
  const isHeard = media?.heard && media.silence !== 'ownSilence';
  return {
    pageLost,
    link: media?.state ?? 'off',
    outage: media?.connection.missing ?? null,
    engineDown,
    voice: media?.cutOff ? 'cutOff' : isHeard ? 'heard' : 'unconfirmed',
    pictures: media?.store.state.weak ? 'paused' : somePaused ? 'somePaused' : 'shown',
  };
}
