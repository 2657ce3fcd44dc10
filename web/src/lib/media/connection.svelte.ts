/** The connection to the media room: connects, reconnects with backoff, and explains outages. */
import {
  ConnectionState,
  DisconnectReason,
  isBrowserSupported,
  Room,
  RoomEvent,
} from 'livekit-client';
import { Backoff } from '$lib/api/backoff';
import { ApiError, errorMessage } from '$lib/api/client';
import type { MediaToken } from '$lib/api/types';
import { roomOptions, smallCapture } from './capture';
import { connect, failureOf, isLiveKit, isSilent, type Disconnection } from './connect';
import type { Link } from './machine';
import { diagnoseOutage, type Failure, type OutageCause } from './outage';
import type { MediaStore } from './store.svelte';
import { TabLock } from './tab-lock';

/** Each attempt to connect has a new `Room`. These are the steps of its life. */
interface Listener {
  created(room: Room): void;
  connected(): Promise<void>;
  /** The same room works again after an interruption. */
  resumed(): void;
  /** With `keepTracks`, the local tracks stay open for the next room. */
  dropped(keepTracks: boolean): void;
}

export class MediaConnection {
  readonly state: Link;
  /** Why there is no sound and picture, while there should be. */
  missing = $state<OutageCause | null>(null);
  trouble = $state('');
  room: Room | null = null;

  #retry = 0;
  readonly #backoff = new Backoff();
  #failures: Failure[] = [];
  #answerMs = 0;
  #hasConnected = false;
  /** When sound and picture were last there, or first wanted. */
  #since = 0;
  #left = false;
  #signalled = true;
  readonly #tabLock: TabLock;

  constructor(
    private readonly token: () => Promise<MediaToken>,
    session: string,
    private readonly store: MediaStore,
    private readonly listener: Listener,
  ) {
    this.state = $derived(store.state.link);
    this.#tabLock = new TabLock(session, () => void this.here());
  }

  async open() {
    this.#left = false;
    this.#since = Date.now();
    addEventListener('pageshow', this.#retryNow);
    addEventListener('online', this.#retryNow);
    document.addEventListener('visibilitychange', this.#retryNow);
    await this.#connect();
  }

  async close() {
    this.#left = true;
    removeEventListener('pageshow', this.#retryNow);
    removeEventListener('online', this.#retryNow);
    document.removeEventListener('visibilitychange', this.#retryNow);
    clearTimeout(this.#retry);
    this.#tabLock.leave();
    await this.#drop();
    this.#setState('off');
    this.missing = null;
  }

  /** Sound and picture come back to this window, from the one that took them. */
  async here() {
    if (this.state !== 'elsewhere') return;
    this.#since = Date.now();
    await this.#connect();
  }

  /**
   * Whether the application is heard. Without it the whole connection is gone; once it is back, only what
   * fails from then on says anything about this network.
   */
  signalled(open: boolean) {
    const back = open && !this.#signalled;
    this.#signalled = open;
    if (!back || this.state !== 'lost') return;
    this.#since = Date.now();
    this.#failures = [];
    this.#backoff.failures = 0;
    this.diagnose();
    // An attempt begun on the dead connection would wait for answers that cannot come.
    void this.#drop().then(() => this.#connect());
  }

  /**
   * Joins again if a LiveKit node is silent while the application answers, so that another node takes
   * the room. The library would wait 15 seconds or more. The built-in engine has no other
   * node.
   */
  async leaveSilentNode() {
    const room = this.room;
    if (!room || !isLiveKit(room) || !isSilent(room)) return;
    const answered = await this.token().catch(() => null);
    if (answered && this.room === room && isSilent(room)) await this.#renew(room);
  }

  async #connect() {
    clearTimeout(this.#retry);
    if (this.#left || this.room) return;
    if (!isBrowserSupported()) {
      this.#setState('unable');
      return;
    }
    this.#setState(this.state === 'on' || this.state === 'lost' ? 'lost' : 'joining');
    this.#tabLock.take();
    const room = new Room(roomOptions(smallCapture()));
    this.room = room;
    this.listener.created(room);
    room.on(RoomEvent.Reconnecting, () => void this.#renew(room));
    room.on(RoomEvent.SignalReconnecting, () => this.#markLost());
    room.on(RoomEvent.Reconnected, () => {
      this.#markConnected();
      this.listener.resumed();
    });
    const wanted = () => this.room === room;
    const over = (ending: Disconnection) => void this.#ended(room, ending);
    if (!(await connect(room, this.#timedToken, this.#backoff.failures, wanted, over))) return;
    this.#backoff.connected();
    this.#failures = [];
    this.trouble = '';
    this.#markConnected();
    await this.listener.connected();
  }

  /**
   * The one place where it is decided what follows when a room has ended, or was never entered:
   * whoever comes here second finds another room, or none.
   */
  async #ended(room: Room, ending: Disconnection) {
    const { reason, error } = ending;
    if (this.room !== room) return;
    await this.#drop();
    if (this.#left) return;
    if (error instanceof ApiError && !error.retryable && error.status !== 429) {
      this.trouble = errorMessage(error);
      this.#setState('refused');
    } else if (reason === DisconnectReason.PARTICIPANT_REMOVED) this.#setState('refused');
    else if (reason === DisconnectReason.DUPLICATE_IDENTITY) {
      this.#setState('elsewhere');
      this.#tabLock.leave(); // to the newer window, and back when that one closes
      this.#tabLock.take();
    } else {
      this.#failures.push(failureOf(ending));
      this.#markLost();
      this.#connectLater();
      return;
    }
    this.missing = null;
  }

  #setState(link: Link) {
    this.store.dispatch({ type: 'link', link });
  }

  #connectLater() {
    this.#retry = window.setTimeout(() => void this.#connect(), this.#backoff.nextWait());
  }

  /** Sound and picture are away, and will be back. */
  #markLost() {
    if (this.state === 'on') this.#since = Date.now();
    this.#setState('lost');
    this.diagnose();
  }

  #markConnected() {
    this.#hasConnected = true;
    this.#setState('on');
    this.missing = null;
  }

  /** Updates `missing`, which depends on how long the outage has lasted. */
  diagnose() {
    this.missing = diagnoseOutage({
      waitedMs: this.#signalled ? Date.now() - this.#since : 0,
      online: navigator.onLine,
      failures: this.#failures,
      answerMs: this.#answerMs,
      hasConnected: this.#hasConnected,
    });
  }

  #timedToken = async () => {
    const asked = Date.now();
    const token = await this.token();
    this.#answerMs = Date.now() - asked;
    return token;
  };

  /** Back from a phone call, another page, or a dead connection. */
  #retryNow = (event: Event) => {
    if (this.#left || document.visibilityState !== 'visible') return;
    // An attempt begun on another network would wait for answers that cannot come.
    const stale = event.type === 'online' && this.room?.state === ConnectionState.Connecting;
    if (stale) void this.#drop().then(() => this.#connect());
    else if (this.state === 'lost') void this.#connect();
  };

  /**
   * The server no longer knows us. The library would join again and then wait two seconds before it
   * lets anything be seen; a room of its own is there in a fraction of that.
   */
  async #renew(room: Room) {
    if (this.room !== room) return;
    await this.#drop(true);
    if (this.#left) return;
    this.#markLost();
    if (this.#backoff.ended()) await this.#connect();
    else this.#connectLater();
  }

  async #drop(keepTracks = false) {
    const room = this.room;
    this.room = null;
    this.listener.dropped(keepTracks);
    room?.removeAllListeners();
    await room?.disconnect(!keepTracks);
  }
}
