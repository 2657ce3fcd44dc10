/**
 * A browser and a media engine, as much of them as livekit-client needs to run in Node: it joins,
 * publishes and mutes for real, and no media flows.
 */
import { setMaxListeners } from 'node:events';
import {
  JoinResponse,
  ParticipantInfo,
  ServerInfo,
  SessionDescription,
  SignalRequest,
  SignalResponse,
  TrackInfo,
  TrackPublishedResponse,
  type UpdateTrackSettings,
} from '@livekit/protocol';
import { vi } from 'vitest';

const SDP = 'v=0\r\no=- 1 1 IN IP4 0.0.0.0\r\ns=-\r\nt=0 0\r\n';

/** A camera, a microphone or a shared window. */
export class Source extends EventTarget {
  static made = 0;
  id = `track-${Source.made++}`;
  readyState = 'live';
  enabled = true;
  muted = false;
  label = '';
  contentHint = '';
  constructor(
    readonly kind: 'audio' | 'video',
    readonly size = { width: 960, height: 540 },
  ) {
    super();
  }
  getSettings = () => (this.kind === 'video' ? this.size : {});
  getConstraints = () => ({});
  applyConstraints = async () => {};
  clone = () => this;
  stop = () => void (this.readyState = 'ended');
}

export class Stream extends EventTarget {
  constructor(readonly tracks: Source[] = []) {
    super();
  }
  getTracks = () => this.tracks;
  getVideoTracks = () => this.tracks.filter((one) => one.kind === 'video');
  getAudioTracks = () => this.tracks.filter((one) => one.kind === 'audio');
}

export class Sender {
  parameters: { encodings: RTCRtpEncodingParameters[] };
  constructor(
    public track: Source | null,
    encodings: RTCRtpEncodingParameters[] = [],
  ) {
    this.parameters = { encodings: structuredClone(encodings) };
  }
  transport = { state: 'connected' };
  replaceTrack = async (track: Source | null) => void (this.track = track);
  getParameters = () => structuredClone(this.parameters);
  setParameters = async (all: typeof this.parameters) => void (this.parameters = all);
  getStats = async () => new Map();
}

/** Lets the installed livekit-client meet an engine. `answers[i]`: is the i-th socket let in? */
export function engine(...answers: boolean[]) {
  const seen = {
    /** For all sockets after those. */
    open: true,
    tries: 0,
    /** The round trip that a peer connection reports, in seconds. */
    roundTrip: 0.04,
    senders: [] as Sender[],
    /** What the engine was told of each track, by the id of its source: whether it is muted. */
    muted: new Map<string, boolean>(),
    /** The tracks of others that the client does not want, and how it wants the rest. */
    declined: new Set<string>(),
    settings: new Map<string, UpdateTrackSettings>(),
    /** Something that the engine says by itself. */
    say: (_: SignalResponse['message']) => {},
  };
  const connections = new Set<Connection>();

  class Connection extends EventTarget {
    connectionState = 'new';
    iceConnectionState = 'new';
    signalingState = 'stable';
    localDescription: unknown = null;
    remoteDescription: unknown = null;
    onconnectionstatechange: (() => void) | null = null;
    constructor() {
      super();
      connections.add(this);
    }
    createOffer = async () => ({ type: 'offer', sdp: SDP });
    createDataChannel = () => Object.assign(new EventTarget(), { readyState: 'open', close() {} });
    addTransceiver(track: Source | string, { sendEncodings }: RTCRtpTransceiverInit = {}) {
      const sender = new Sender(typeof track === 'string' ? null : track, sendEncodings);
      if (sender.track) seen.senders.push(sender);
      return { sender, receiver: {}, setCodecPreferences() {} };
    }
    setLocalDescription = async (one: unknown) => void (this.localDescription = one);
    setRemoteDescription = async (one: unknown) => void (this.remoteDescription = one);
    setConfiguration() {}
    getConfiguration = () => ({});
    getTransceivers = () => [];
    getSenders = () => seen.senders;
    removeTrack() {}
    getStats = async () => {
      const pair = { type: 'candidate-pair', state: 'succeeded', nominated: false };
      return new Map([['pair', { ...pair, currentRoundTripTime: seen.roundTrip }]]);
    };
    addIceCandidate = async () => {};
    close = () => void (this.connectionState = 'closed');
    stand() {
      if (this.connectionState === 'closed') return;
      this.connectionState = this.iceConnectionState = 'connected';
      this.onconnectionstatechange?.();
    }
  }

  class Socket extends EventTarget {
    static OPEN = 1;
    readyState = 0;
    onopen: unknown;
    onclose: unknown;
    onerror: unknown;
    onmessage: unknown;
    constructor() {
      super();
      seen.tries += 1;
      const welcome = answers.shift() ?? seen.open;
      setTimeout(() => (welcome ? this.#welcome() : this.#refuse()));
    }
    #tell(name: 'open' | 'close' | 'error' | 'message', more: object = {}) {
      const event = Object.assign(new Event(name), more);
      (this[`on${name}`] as ((event: Event) => void) | null | undefined)?.(event);
      this.dispatchEvent(event);
    }
    #refuse() {
      this.readyState = 3;
      this.#tell('error');
      this.#tell('close', { code: 1006, reason: '' });
    }
    #welcome() {
      this.readyState = 1;
      this.#tell('open');
      seen.say = (message) => this.#say(message);
      const permission = { canPublish: true, canSubscribe: true };
      const participant = new ParticipantInfo({ sid: 'PA_1', identity: 'p01.a', permission });
      const serverInfo = new ServerInfo({ version: '1.9.0', protocol: 16 });
      this.#say({ case: 'join', value: new JoinResponse({ participant, serverInfo }) });
      this.#answer(1); // its offer came with the address
      setTimeout(() => connections.forEach((one) => one.stand()));
    }
    #say(message: SignalResponse['message']) {
      const { buffer } = new SignalResponse({ message }).toBinary();
      setTimeout(() => this.readyState === 1 && this.#tell('message', { data: buffer }));
    }
    #answer(id: number) {
      const value = new SessionDescription({ type: 'answer', sdp: SDP, id });
      this.#say({ case: 'answer', value });
    }
    send(bytes: Uint8Array) {
      const { message } = SignalRequest.fromBinary(new Uint8Array(bytes));
      if (message.case === 'offer') {
        this.#answer(message.value.id);
      } else if (message.case === 'subscription') {
        const { trackSids, subscribe } = message.value;
        for (const sid of trackSids) seen.declined[subscribe ? 'delete' : 'add'](sid);
      } else if (message.case === 'trackSetting') {
        for (const sid of message.value.trackSids) seen.settings.set(sid, message.value);
      } else if (message.case === 'addTrack') {
        const { cid, source, type } = message.value;
        const track = new TrackInfo({ sid: `TR_${cid}`, source, type });
        this.#say({ case: 'trackPublished', value: new TrackPublishedResponse({ cid, track }) });
      } else if (message.case === 'mute') {
        seen.muted.set(message.value.sid.slice(3), message.value.muted);
      }
    }
    close() {
      if (this.readyState === 3) return;
      this.readyState = 3;
      this.#tell('close', { code: 1000, reason: '' });
    }
  }

  const page = Object.assign(new EventTarget(), { visibilityState: 'visible', hidden: false });
  const screen = new EventTarget();
  const devices = Object.assign(new EventTarget(), {
    enumerateDevices: async () => [],
    getUserMedia: async ({ audio }: MediaStreamConstraints) =>
      new Stream([new Source(audio ? 'audio' : 'video')]),
    getDisplayMedia: async () => new Stream([new Source('video', { width: 1280, height: 720 })]),
  });
  setMaxListeners(100, devices); // each room listens, and Node warns from the eleventh
  const browser = {
    WebSocket: Socket,
    RTCPeerConnection: Connection,
    MediaStreamTrack: Source,
    MediaStream: Stream,
    HTMLMediaElement: class {},
    AudioContext: class extends EventTarget {
      state = 'running';
      close = async () => {};
      createAnalyser = () => ({ disconnect() {}, getByteTimeDomainData() {} });
      createMediaStreamSource = () => ({ connect() {}, disconnect() {} });
    },
    fetch: () => Promise.reject(new TypeError('unreachable')),
    document: page,
    location: new URL('http://hop.example/phien/1/phong'),
    navigator: { onLine: true, userAgent: 'Node', mediaDevices: devices },
    window: globalThis,
    addEventListener: screen.addEventListener.bind(screen),
    removeEventListener: screen.removeEventListener.bind(screen),
  };
  for (const [name, value] of Object.entries(browser)) vi.stubGlobal(name, value);
  return Object.assign(seen, { devices });
}
