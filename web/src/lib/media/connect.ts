/** One attempt to connect to the media room, and why it failed or ended. */
import { ConnectionState, DisconnectReason, RoomEvent, type Room } from 'livekit-client';
import { ApiError } from '$lib/api/client';
import type { MediaToken } from '$lib/api/types';
import type { Failure } from './outage';

export interface Disconnection {
  reason?: DisconnectReason;
  error?: unknown;
}

/** A port that swallows what comes is found out sooner at the first attempt than on a slow connection. */
const OPENING_MS = [6000, 15_000];
/** TCP, TLS, the request with its offer, and one repeated packet. */
const OPENING_TRIPS = 4;
const LONGEST_OPENING_MS = 20_000;

/** How long the signalling socket may take to open, where one request took `tripMs`. */
function openingTimeout(failures: number, tripMs: number): number {
  const patience = OPENING_MS[Math.min(failures, OPENING_MS.length - 1)]!;
  return Math.min(patience + OPENING_TRIPS * tripMs, LONGEST_OPENING_MS);
}

/**
 * Whether `room` was entered. `over` is called once: when that failed, or when the room ends later.
 * `wanted` is false as soon as nobody waits for this room any more.
 */
export async function connect(
  room: Room,
  fresh: () => Promise<MediaToken>,
  failures: number,
  wanted: () => boolean,
  over: (ending: Disconnection) => void,
): Promise<boolean> {
  // While entering, the library tells of a failure twice: by this event, then by connect(). The
  // second alone is acted upon, the first knows the reason.
  let entered = false;
  let reason: DisconnectReason | undefined;
  room.on(RoomEvent.Disconnected, (why) => {
    reason = why;
    if (entered) over({ reason });
  });
  try {
    const asked = Date.now();
    const { url, token, ice_servers } = await fresh();
    // Left meanwhile: entering now would put out whoever has come in under this name since.
    if (!wanted()) return false;
    await room.connect(url, token, {
      websocketTimeout: openingTimeout(failures, Date.now() - asked),
      rtcConfig: ice_servers.length
        ? { iceServers: ice_servers as unknown as RTCIceServer[] }
        : undefined,
    });
    if (!wanted()) {
      void room.disconnect();
      return false;
    }
    if (room.state === ConnectionState.Disconnected) throw new Error('gone at once');
    entered = true;
    return true;
  } catch (error) {
    over({ reason, error });
    return false;
  }
}

/** Who was at fault, as far as it can be known here. */
export function failureOf({ reason, error }: Disconnection): Failure {
  if (error instanceof ApiError) return 'application';
  return reason === DisconnectReason.USER_REJECTED ? 'refused' : 'unreachable';
}

/** The built-in engine names no agent protocol. */
export const isLiveKit = (room: Room): boolean => !!room.serverInfo?.agentProtocol;

/** Whether the media server has stopped answering the browser's connectivity checks. */
export function isSilent(room: Room): boolean {
  const peers = room.engine.pcManager;
  return [peers?.publisher, peers?.subscriber].some(
    (peer) => peer?.getConnectionState() === 'disconnected',
  );
}
