/**
 * The state machine of this device's microphone, camera and loudspeaker. It holds what the member
 * wants, what each device does and what the connection does. It has no side effects: `step`
 * returns commands, which `Publisher` carries out.
 */
import type { CaptureError } from './capture-errors';

export const SOURCES = ['microphone', 'camera'] as const;
export type Source = (typeof SOURCES)[number];

/** `elsewhere`: another window has the room. `unable`: the browser has no WebRTC. */
// `refused` has many causes: a removal, a sign-out, or the end of the session.
export type Link = 'off' | 'joining' | 'on' | 'lost' | 'refused' | 'elsewhere' | 'unable';
/** `closed` includes opening. `interrupted`: taken by a call, unplugged, or failed to open. */
export type Device = 'closed' | 'live' | 'interrupted';
/** What a control shows. */
export type Status = 'off' | 'on' | 'connecting' | 'paused' | 'interrupted' | 'unavailable';

interface Input {
  wanted: boolean;
  device: Device;
  /** Why the device last failed to open. */
  error: CaptureError;
  /** The member has pressed to reopen the device during this interruption. */
  retried: boolean;
}

interface Conditions {
  /** A secret slip is open, which pauses microphone and camera. */
  slip: boolean;
  /** The member listens to their own late speech, which pauses the microphone. */
  replaying: boolean;
  /** The connection carries only sound, which pauses the camera. */
  weak: boolean;
  /** The speaker's sound does not arrive, even if the browser still reports a connection. */
  cutOff: boolean;
  /** The browser does not play the others' sound. */
  silent: boolean;
  /** The chair has just switched the microphone off. */
  silenced: boolean;
  /** The engine takes nothing from this device, as from a hall in a recess. Both inputs are off. */
  barred: boolean;
}
export type Condition = keyof Conditions;

export type MediaState = Readonly<Record<Source, Input> & Conditions & { link: Link }>;

export type MediaEvent =
  | { type: 'press'; source: Source; on: boolean }
  | { type: 'muted-by-chair'; source: Source }
  | { type: 'device'; source: Source; device: Device }
  | { type: 'failed'; source: Source; error: CaptureError }
  | { type: 'link'; link: Link }
  | { type: 'condition'; name: Condition; on: boolean }
  /** The page is in front again, or a device was plugged in or out. */
  | { type: 'recover' };

/** Opening a live device changes nothing. Opening an interrupted one restarts it. */
export interface Command {
  source: Source;
  open: boolean;
}

const UNUSED: Input = { wanted: false, device: 'closed', error: '', retried: false };

const UNWANTED = { wanted: false, error: '' } as const;

export const INITIAL: MediaState = {
  link: 'off',
  microphone: UNUSED,
  camera: UNUSED,
  slip: false,
  replaying: false,
  weak: false,
  cutOff: false,
  silent: false,
  silenced: false,
  barred: false,
};

const isUnavailable = (link: Link) => ['refused', 'elsewhere', 'unable'].includes(link);

const isPaused = (state: MediaState, source: Source) =>
  state.slip || (source === 'camera' ? state.weak : state.replaying);

const mayCapture = (state: MediaState, source: Source) =>
  state[source].wanted && !isPaused(state, source) && ['on', 'lost'].includes(state.link);

export function statusOf(state: MediaState, source: Source): Status {
  const { wanted, device } = state[source];
  if (isUnavailable(state.link)) return 'unavailable';
  if (!wanted) return 'off';
  if (isPaused(state, source)) return 'paused';
  if (state.link !== 'on') return 'connecting';
  if (device === 'interrupted') return 'interrupted';
  return device === 'live' && !state.cutOff ? 'on' : 'connecting';
}

/** The device's sound or picture is handed to the connection. */
export const isSending = (state: MediaState, source: Source): boolean =>
  mayCapture(state, source) && state[source].device === 'live';

/** Whether a speaker's sound may be stored on the device, to be sent late. */
export const mayKeepSpeech = (state: MediaState): boolean =>
  mayCapture(state, 'microphone') && statusOf(state, 'microphone') !== 'interrupted';

export function step(before: MediaState, event: MediaEvent) {
  const state = reduce(before, event);
  const commands = SOURCES.flatMap((source): Command[] => {
    const captured = mayCapture(before, source);
    if (!mayCapture(state, source)) return captured ? [{ source, open: false }] : [];
    if (state.link !== 'on') return [];
    const begins = !captured || before.link !== 'on';
    const pressed = event.type === 'press' && event.source === source;
    const recovers = event.type === 'recover' && state[source].device === 'interrupted';
    return begins || pressed || recovers ? [{ source, open: true }] : [];
  });
  return { state, commands };
}

function change(state: MediaState, source: Source, fields: Partial<Input>): MediaState {
  return { ...state, [source]: { ...state[source], ...fields } };
}

function changeBoth(state: MediaState, fields: Partial<Input>): MediaState {
  return change(change(state, 'microphone', fields), 'camera', fields);
}

function reduce(state: MediaState, event: MediaEvent): MediaState {
  switch (event.type) {
    case 'press':
      if (isUnavailable(state.link) || state.barred) return state;
      return press(state, event.source, event.on);
    case 'muted-by-chair': {
      const silenced = state.silenced || (event.source === 'microphone' && state.microphone.wanted);
      return change({ ...state, silenced }, event.source, { wanted: false, error: '' });
    }
    case 'device': {
      const { source, device } = event;
      if (device === state[source].device) return state;
      const fields = device === 'live' ? { error: '' as const, retried: false } : {};
      return change(state, source, { ...fields, device });
    }
    case 'failed': {
      const { source, error } = event;
      if (!state[source].wanted) return state;
      // After a refusal, only a press may make the browser ask for permission again.
      return change(state, source, { error, wanted: error !== 'denied' });
    }
    case 'link': {
      const next = { ...state, link: event.link };
      // The member may switch off in the other window, and this one takes over when that closes.
      return isUnavailable(event.link) ? changeBoth(next, { wanted: false }) : next;
    }
    case 'condition': {
      if (state[event.name] === event.on) return state;
      const next = { ...state, [event.name]: event.on };
      return next.barred ? changeBoth({ ...next, silenced: false }, UNWANTED) : next;
    }
    case 'recover':
      return changeBoth(state, { retried: false });
  }
}

function press(state: MediaState, source: Source, on: boolean): MediaState {
  const retried = on && statusOf(state, source) === 'interrupted';
  const next = change(state, source, { wanted: on, error: '', retried });
  if (source === 'camera') return next;
  return { ...next, silenced: false, replaying: state.replaying && !on };
}
