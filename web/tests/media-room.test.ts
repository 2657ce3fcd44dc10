import {
  DisconnectReason,
  LeaveRequest,
  LeaveRequest_Action,
  MuteTrackRequest,
  ParticipantInfo,
  ParticipantUpdate,
  TrackInfo,
  TrackSource,
  TrackType,
  VideoQuality,
} from '@livekit/protocol';
import { setLogLevel } from 'livekit-client';
import { afterEach, expect, test, vi } from 'vitest';
import { blur } from '../src/lib/media/blur/choice.svelte';
import { devices } from '../src/lib/media/devices.svelte';
import { MediaRoom } from '../src/lib/media/room.svelte';
import { mediaNotice, stageNotice } from '../src/features/meeting/room/media-notice';
import { floorStep } from '../src/features/meeting/room/foot-step';
import { captureControls } from '../src/features/meeting/stage/media-controls';
import { engine, Source, Stream } from './engine';

setLogLevel('silent');
const token = async () => ({ url: 'ws://127.0.0.1:1', token: 'a.b.c', ice_servers: [] });
const listening = { camera: false, microphone: false, pictures: true };
let room: MediaRoom;

function enter(wanted = listening) {
  room = new MediaRoom(token);
  return room.join(wanted);
}
const told = (down = false) => mediaNotice(room, down)?.title ?? '';
const soon = setTimeout;
/** Second by second: between them the library waits for what no false clock hurries. */
async function pass(ms: number) {
  for (; ms > 0; ms -= 1000) {
    await vi.advanceTimersByTimeAsync(Math.min(ms, 1000));
    await new Promise((go) => soon(go, 4));
  }
}

afterEach(async () => {
  vi.useRealTimers();
  await room.leave();
  blur.choose(false);
  vi.unstubAllGlobals();
});

test('a first connection that fails is tried again by itself', async () => {
  const seen = engine(false);
  await enter();
  await vi.waitFor(() => expect(room.state).toBe('on'));
  expect(seen.tries).toBe(2);
});

test.each([
  [0.04, 'on', 24_000],
  [0.6, 'on', 24_000],
  [1.1, 'paused', 20_000],
])('with a round trip of %d s the camera begins %s', async (roundTrip, status, bitrate) => {
  const seen = engine();
  seen.roundTrip = roundTrip;
  await enter({ ...listening, camera: true, microphone: true });
  await vi.waitFor(() => expect(room.publisher.status('microphone')).toBe('on'));
  await vi.waitFor(() => expect(room.publisher.status('camera')).toBe(status));
  const microphone = seen.senders.find((sender) => sender.track?.kind === 'audio')!;
  expect(microphone.parameters.encodings[0]!.maxBitrate).toBe(bitrate);
  expect(room.publisher.camera).toBe(status === 'on');
});

test('only members are told that they can vote without media', async () => {
  engine().open = false;
  vi.useFakeTimers();
  void enter();
  for (const ms of [3000, 20_000]) {
    await pass(ms);
    expect(stageNotice(room)!.text).toContain('biểu quyết');
    expect(mediaNotice(room)!.text).not.toContain('biểu quyết');
  }
});

test('a removed member with a refused microphone is not told that they can vote', async () => {
  const seen = engine();
  const refusal = new DOMException('', 'NotAllowedError');
  vi.spyOn(navigator.mediaDevices, 'getUserMedia').mockRejectedValue(refusal);
  await enter({ ...listening, microphone: true });
  await vi.waitFor(() => expect(told()).not.toBe(''));
  const reason = DisconnectReason.PARTICIPANT_REMOVED;
  seen.say({ case: 'leave', value: new LeaveRequest({ reason }) });
  await vi.waitFor(() => expect(room.state).toBe('refused'));
  expect(stageNotice(room)!.text).not.toContain('biểu quyết');
});

test('whoever waits for sound is told whose fault it is, and it comes by itself', async () => {
  const seen = engine();
  seen.open = false;
  vi.useFakeTimers();
  void enter();
  await pass(3000);
  expect(told()).toMatch(/[Đđ]ang kết nối/);
  await pass(20_000);
  expect(told()).toBe('Mạng này chặn tiếng và hình.');
  expect(told(true), 'the server knows that its engine is down').toMatch(/^Hệ thống/);
  const tries = seen.tries;
  Object.assign(navigator, { onLine: false });
  await pass(2 * 60_000);
  expect(told()).toBe('Máy này đang mất mạng.');
  expect(seen.tries, 'it never gives up').toBeGreaterThan(tries + 2);
  Object.assign(navigator, { onLine: true });
  seen.open = true;
  await pass(30_000);
  expect([room.state, told()]).toEqual(['on', '']);
});

test('a connection that was gone altogether is not blamed on the network', async () => {
  const seen = engine();
  seen.open = false;
  vi.useFakeTimers();
  void enter();
  await pass(25_000);
  expect(told()).toBe('Mạng này chặn tiếng và hình.');
  room.connection.signalled(false);
  await pass(30_000);
  expect(told(), 'nothing is heard at all').toMatch(/[Đđ]ang kết nối/);
  room.connection.signalled(true);
  await pass(3000);
  expect(told(), 'it has only just come back').toMatch(/[Đđ]ang kết nối/);
  await pass(25_000);
  expect(told(), 'all but sound and picture works').toBe('Mạng này chặn tiếng và hình.');
});

test('a line that answers slowly is not said to block sound', async () => {
  engine().open = false;
  vi.useFakeTimers();
  room = new MediaRoom(() => new Promise((answer) => setTimeout(() => answer(token()), 1200)));
  void room.join(listening);
  await pass(60_000);
  expect(told()).toBe('Chưa nối được tiếng và hình.');
});

test('a microphone is not blamed for sound that a weak line did not carry', async () => {
  engine();
  await enter({ ...listening, microphone: true });
  await vi.waitFor(() => expect(room.publisher.microphone).toBe(true));
  room.store.set('weak', true);
  room.silence = 'ownSilence';
  expect(told()).toBe('Mạng rất yếu: chỉ có tiếng.');
  room.heard = true;
  expect(told()).toBe('Micrô của đồng chí chưa có tiếng.');
});

test('a browser without such connections is told so', async () => {
  engine();
  vi.stubGlobal('RTCPeerConnection', undefined);
  await enter();
  expect(told()).toMatch(/^Trình duyệt này không truyền được/);
});

test('a camera is sent in three sizes', async () => {
  const seen = engine();
  await enter({ ...listening, camera: true });
  await vi.waitFor(() => expect(room.publisher.camera).toBe(true));
  const [camera] = seen.senders;
  const sizes = () => camera!.parameters.encodings.map((one) => 540 / one.scaleResolutionDownBy!);
  await vi.waitFor(() => expect(sizes()).toEqual([90, 180, 360]));
});

test.each([[0], [2]])('and so is the next camera, with %i layers paused', async (paused) => {
  const seen = engine();
  await enter({ ...listening, camera: true });
  await vi.waitFor(() => expect(room.publisher.camera).toBe(true));
  const [camera] = seen.senders;
  const sizes = (of: number) =>
    camera!.parameters.encodings.map((one) => of / one.scaleResolutionDownBy!);
  await vi.waitFor(() => expect(sizes(540)).toEqual([90, 180, 360]));
  camera!.parameters.encodings.forEach((one, index) => (one.active = index < 3 - paused));
  const next = new Source('video', { width: 1280, height: 720 });
  seen.devices.getUserMedia = async () => new Stream([next]);
  await room.publisher.use('videoinput', 'back');
  expect(camera!.track).toBe(next);
  await vi.waitFor(() => expect(sizes(720)).toEqual([90, 180, 360]));
  await new Promise((go) => soon(go, 50));
  expect(sizes(720)).toEqual([90, 180, 360]);
  devices.choose('videoinput', '');
});

// There are no workers here, so blur always fails: whatever reaches a sender is unblurred.
test('choosing blur stops the camera at once, and it stays off when blur fails', async () => {
  const seen = engine();
  await enter({ ...listening, camera: true });
  await vi.waitFor(() => expect(room.publisher.camera).toBe(true));
  const source = seen.senders[0]!.track!;
  blur.choose(true);
  expect(source.readyState).toBe('ended');
  await vi.waitFor(() => expect(told()).toBe('Hình đang tắt vì chưa làm mờ nền được.'));
  await room.publisher.setCamera(true);
  expect([room.publisher.camera, seen.senders.length]).toEqual([false, 1]);
  blur.choose(false);
  await room.publisher.setCamera(true);
  expect([room.publisher.camera, told()]).toEqual([true, '']);
});

test('a camera that was still opening when blur was chosen is not sent', async () => {
  const seen = engine();
  await enter();
  const source = new Source('video');
  seen.devices.getUserMedia = async () => (blur.choose(true), new Stream([source]));
  await room.publisher.setCamera(true);
  await vi.waitFor(() => expect(blur.state).toBe('failed'));
  expect([seen.senders, source.readyState]).toEqual([[], 'ended']);
});

test('a microphone that a telephone call takes is said to be unheard, until it is back', async () => {
  const seen = engine();
  await enter({ ...listening, microphone: true });
  await vi.waitFor(() => expect(room.publisher.microphone).toBe(true));
  const source = seen.senders[0]!.track as Source;
  vi.useFakeTimers();
  source.dispatchEvent(new Event('mute'));
  await pass(6000);
  expect(told()).toBe('Không ai nghe thấy đồng chí.');
  expect([room.publisher.sent.microphone, seen.muted.get(source.id)]).toEqual([false, true]);
  source.dispatchEvent(new Event('unmute'));
  await pass(100);
  expect([told(), room.publisher.sent.microphone, seen.muted.get(source.id)]).toEqual([
    '',
    true,
    false,
  ]);
});

const microphone = () => captureControls(room)[0]!;

test('a press restarts a microphone that stays muted, and reloading is advised if it fails', async () => {
  const seen = engine();
  await enter({ ...listening, microphone: true });
  const sender = seen.senders[0]!;
  const interrupt = () =>
    Object.assign(sender.track!, { muted: true }).dispatchEvent(new Event('mute'));
  interrupt();
  expect([microphone().state, room.publisher.mayKeepSpeech]).toEqual(['bị ngắt', false]);
  mediaNotice(room)!.press!();
  await vi.waitFor(() => expect(microphone().state).toBe('đang bật'));
  expect(sender.track).toMatchObject({ muted: false, enabled: true, readyState: 'live' });

  interrupt();
  seen.devices.getUserMedia = () => Promise.reject(new Error('busy'));
  mediaNotice(room)!.press!();
  await vi.waitFor(() => expect(mediaNotice(room)?.act).toBe('Tải lại trang'));
  microphone().press();
  expect([microphone().state, told()]).toEqual(['đang tắt', '']);
});

test('a microphone reads connecting until it is sent, and a press meanwhile switches it off', async () => {
  const seen = engine();
  const source = new Source('audio');
  let allow = () => {};
  const allowed = new Promise<void>((resolve) => (allow = resolve));
  seen.devices.getUserMedia = () => allowed.then(() => new Stream([source]));
  const joined = enter({ ...listening, microphone: true });
  await vi.waitFor(() => expect(room.state).toBe('on'));
  expect(microphone().state).toBe('đang nối');
  microphone().press();
  allow();
  await joined;
  expect([microphone().state, seen.senders, source.readyState]).toEqual(['đang tắt', [], 'ended']);
});

test('the engine can switch a microphone off, but not on', async () => {
  const seen = engine();
  await enter({ ...listening, microphone: true });
  const source = seen.senders[0]!.track!;
  const order = (muted: boolean) =>
    seen.say({ case: 'mute', value: new MuteTrackRequest({ sid: `TR_${source.id}`, muted }) });
  order(true);
  await vi.waitFor(() => expect(told()).toBe('Chủ trì đã tắt tiếng của đồng chí.'));
  order(false);
  await vi.waitFor(() => expect(source.readyState).toBe('ended'));
  expect(microphone().state).toBe('đang tắt');
});

test('quick presses end as the last one says, and are not taken for the chair', async () => {
  engine();
  await enter({ ...listening, microphone: true });
  await Promise.all([false, true, false, true].map((on) => room.publisher.setMicrophone(on)));
  expect([microphone().state, told()]).toEqual(['đang bật', '']);
});

const ordered = (seq: number, spared = ['p01']) => ({
  all_muted: { seq, spared },
  my_mutes: {},
  me: 'p04',
  floor: null,
  stage: 'items' as const,
});

test('a recess switches microphone and camera off once, and its end switches nothing on', async () => {
  engine();
  await enter({ ...listening, microphone: true, camera: true });
  const recess = { ...ordered(0), stage: 'recess' as const };
  room.publisher.obey(ordered(0));
  expect(room.publisher.wanted).toMatchObject({ microphone: true, camera: true });
  room.publisher.obey(recess);
  await vi.waitFor(() => expect(room.publisher.sent).toEqual({ microphone: false, camera: false }));
  await room.publisher.setMicrophone(true);
  room.publisher.obey(recess);
  room.publisher.obey(ordered(0));
  expect(room.publisher.wanted).toMatchObject({ microphone: true, camera: false });
});

test('muting all also switches off a microphone that is still opening', async () => {
  const seen = engine();
  await enter();
  room.publisher.obey(ordered(5));
  const { getUserMedia } = seen.devices;
  seen.devices.getUserMedia = (wanted) => (room.publisher.obey(ordered(9)), getUserMedia(wanted));
  await room.publisher.setMicrophone(true);
  expect([room.publisher.microphone, told()]).toEqual([
    false,
    'Chủ trì đã tắt tiếng của đồng chí.',
  ]);
  await room.publisher.setMicrophone(true);
  room.publisher.obey(ordered(9));
  expect([room.publisher.microphone, told()], 'an order counts once').toEqual([true, '']);
});

test('an order that the engine missed in a drop is obeyed when it arrives', async () => {
  engine();
  await enter({ ...listening, microphone: true });
  room.publisher.obey(ordered(0));
  room.publisher.obey({ ...ordered(0), my_mutes: { microphone: 9 } });
  await vi.waitFor(() => expect(room.publisher.microphone).toBe(false));
  expect(told()).toBe('Chủ trì đã tắt tiếng của đồng chí.');
});

test('an order that arrives together with the floor spares the speaker, a later one does not', async () => {
  engine();
  await enter({ ...listening, microphone: true });
  const floor = { person: 'p04' } as never;
  room.publisher.obey(ordered(0));
  room.publisher.obey({ ...ordered(0), floor, my_mutes: { microphone: 9 } });
  expect(room.publisher.wanted.microphone).toBe(true);
  room.publisher.obey({ ...ordered(0), floor, my_mutes: { microphone: 12 } });
  await vi.waitFor(() => expect(room.publisher.microphone).toBe(false));
});

test('an order from before joining, or one that spares the member, mutes nothing', async () => {
  engine();
  await enter({ ...listening, microphone: true });
  room.publisher.obey(ordered(5));
  room.publisher.obey(ordered(9, ['p01', 'p04']));
  expect([room.publisher.microphone, told()]).toEqual([true, '']);
});

test('a headset taken away is told, and whoever was speaking speaks on with the next', async () => {
  const seen = engine();
  await enter({ ...listening, microphone: true });
  await vi.waitFor(() => expect(room.publisher.microphone).toBe(true));
  const gone = () => Promise.reject(Object.assign(new Error(), { name: 'NotFoundError' }));
  const { getUserMedia } = seen.devices;
  seen.devices.getUserMedia = gone;
  (seen.senders[0]!.track as Source).dispatchEvent(new Event('ended'));
  await vi.waitFor(() => expect(told()).toBe('Không ai nghe thấy đồng chí.'));
  seen.devices.getUserMedia = getUserMedia;
  seen.devices.dispatchEvent(new Event('devicechange'));
  await vi.waitFor(() => expect([told(), room.publisher.microphone]).toEqual(['', true]));
});

test('a shared page that does not move stays, and who cancels sharing is told nothing', async () => {
  const seen = engine();
  await enter();
  await room.publisher.share(true);
  expect(room.publisher.sharing).toBe(true);
  const source = seen.senders[0]!.track as Source;
  vi.useFakeTimers();
  source.dispatchEvent(new Event('mute'));
  await pass(10_000);
  expect([seen.senders[0]!.track, seen.muted.get(source.id)]).toEqual([source, undefined]);
  vi.useRealTimers();
  await room.publisher.share(false);
  const refused = (message: string) => () =>
    Promise.reject(Object.assign(new Error(message), { name: 'NotAllowedError' }));
  seen.devices.getDisplayMedia = refused('Permission denied');
  await room.publisher.share(true);
  expect(told()).toBe('');
  seen.devices.getDisplayMedia = refused('Permission denied by system');
  await room.publisher.share(true);
  expect(told()).toBe('Chưa trình chiếu được.');
});

async function shareClip() {
  const seen = engine();
  const [picture, sound] = [new Source('video'), new Source('audio')];
  seen.devices.getDisplayMedia = async () => new Stream([picture, sound]);
  await enter();
  room.publisher.obey(ordered(0));
  return { seen, picture, sound, shared: room.publisher.share(true) };
}

test.each<[string, (picture: Source) => unknown, string]>([
  ['the share', () => room.publisher.share(false), 'ended'],
  ['the picture', (picture) => picture.dispatchEvent(new Event('ended')), 'ended'],
  ['a recess', () => room.publisher.obey({ ...ordered(0), stage: 'recess' }), 'ended'],
  ['an order', () => room.publisher.obey({ ...ordered(0), my_mutes: { screen: 3 } }), 'ended'],
  ['muting all', () => room.publisher.obey(ordered(3)), 'live'],
])('shared sound ends with %s', async (_, end, pictureState) => {
  const { seen, picture, sound, shared } = await shareClip();
  await shared;
  expect(seen.senders.map(({ track }) => track)).toEqual([picture, sound]);
  await end(picture);
  expect([picture.readyState, sound.readyState]).toEqual([pictureState, 'ended']);
});

test('shared sound pauses for a slip and returns after a drop', async () => {
  const { seen, sound, shared } = await shareClip();
  await shared;
  await room.publisher.hold(true);
  expect(sound.enabled).toBe(false);
  await room.publisher.hold(false);
  seen.say({ case: 'leave', value: new LeaveRequest({ action: LeaveRequest_Action.RECONNECT }) });
  await vi.waitFor(() => expect(seen.senders[3]?.track).toBe(sound), 5000);
  expect([sound.enabled, sound.readyState]).toEqual([true, 'live']);
});

const sending = () => [room.publisher.camera, room.publisher.microphone];

test('a secret slip pauses camera, microphone and screen, and they come back as they were', async () => {
  const seen = engine();
  await enter({ ...listening, camera: true, microphone: true });
  await room.publisher.share(true);
  await vi.waitFor(() => expect(sending()).toEqual([true, true]));
  const screen = seen.senders.at(-1)!.track as Source;
  await room.publisher.hold(true);
  expect([screen.enabled, screen.readyState]).toEqual([false, 'live']);
  await room.publisher.setCamera(true);
  await room.publisher.setMicrophone(true);
  await vi.waitFor(() => expect(sending()).toEqual([false, false]));
  expect([room.publisher.wanted.camera, room.publisher.wanted.microphone, told()]).toEqual([
    true,
    true,
    '',
  ]);
  await room.publisher.hold(false);
  await vi.waitFor(() => expect(sending()).toEqual([true, true]));
  expect(screen.enabled).toBe(true);
});

test.each([
  ['microphone', [true, false, true]],
  ['camera', [false, true, true]],
  ['screen', [true, true, false]],
])('a %s that the chair mutes during a slip stays off after it', async (source, after) => {
  const seen = engine();
  await enter({ ...listening, camera: true, microphone: true });
  await room.publisher.share(true);
  await vi.waitFor(() => expect(sending()).toEqual([true, true]));
  const screen = seen.senders.at(-1)!.track as Source;
  const muted = (seq: number) => ({ ...ordered(0), my_mutes: { [source]: seq } });
  const pause = async (order: number) => {
    await room.publisher.hold(true);
    await vi.waitFor(() => expect(sending()).toEqual([false, false]));
    room.publisher.obey(muted(order));
    await room.publisher.hold(false);
  };
  const sent = () => [...sending(), room.publisher.sharing && screen.enabled];
  room.publisher.obey(muted(5));
  await pause(5);
  await vi.waitFor(() => expect(sent(), 'an order from before').toEqual([true, true, true]));
  await pause(9);
  await vi.waitFor(() => expect(sent()).toEqual(after));
  expect([room.publisher.wanted.camera, room.publisher.wanted.microphone]).toEqual(
    after.slice(0, 2),
  );
});

test('a slip that is open before the room sends nothing, and switches on nothing that was off', async () => {
  const seen = engine();
  room = new MediaRoom(token);
  await room.publisher.hold(true);
  await room.join({ ...listening, camera: true });
  expect([room.state, seen.senders]).toEqual(['on', []]);
  await room.publisher.hold(false);
  await vi.waitFor(() => expect(sending()).toEqual([true, false]));
});

/** Of one browser, whose windows wait in line for the same name. */
function locks() {
  const line: (() => Promise<unknown>)[] = [];
  const next = () => void line[0]?.().then(() => (line.shift(), next()));
  return {
    request(_name: string, { signal }: { signal: AbortSignal }, held: () => Promise<unknown>) {
      line.push(held);
      signal.addEventListener('abort', () => line.splice(line.indexOf(held), 1));
      if (line.length === 1) next();
      return Promise.resolve();
    },
  };
}

test('sound comes back by itself when the newer window of the session is closed', async () => {
  const seen = engine();
  Object.assign(navigator, { locks: locks() });
  room = new MediaRoom(token, 's1');
  await room.join(listening);
  const sayToFirst = seen.say;
  const newer = new MediaRoom(token, 's1');
  await newer.join(listening);
  const reason = DisconnectReason.DUPLICATE_IDENTITY;
  sayToFirst({ case: 'leave', value: new LeaveRequest({ reason }) });
  await vi.waitFor(() => expect(room.state).toBe('elsewhere'));
  expect(newer.state).toBe('on');
  await newer.leave();
  await vi.waitFor(() => expect([room.state, told()]).toEqual(['on', '']));
});

test('one person at two devices is told that it echoes', async () => {
  const seen = engine();
  await enter();
  const phone = (muted: boolean) => {
    const track = new TrackInfo({ sid: 'TR_x', source: TrackSource.MICROPHONE, muted });
    const info = { sid: 'PA_2', identity: 'p01.b', state: 2, tracks: [track], version: +!muted };
    const participants = [new ParticipantInfo(info)];
    seen.say({ case: 'update', value: new ParticipantUpdate({ participants }) });
  };
  phone(true);
  await vi.waitFor(() => expect(room.seats).toHaveLength(2));
  expect(told()).toBe('');
  phone(false);
  await vi.waitFor(() => expect(told()).toBe('Đồng chí đang mở tiếng ở hai máy.'));
});

test('the chosen microphone is remembered by id or name, and used whenever it is there', async () => {
  const seen = engine();
  const usb = { kind: 'audioinput', deviceId: 'u1', label: 'USB' };
  const own = { kind: 'audioinput', deviceId: 'o1', label: 'Máy' };
  const plug = async (...list: (typeof usb)[]) => {
    seen.devices.enumerateDevices = async () => list as never;
    seen.devices.dispatchEvent(new Event('devicechange'));
    await devices.refresh();
  };
  const asked: unknown[] = [];
  const { getUserMedia } = seen.devices;
  seen.devices.getUserMedia = (wanted) => {
    asked.push((wanted.audio as MediaTrackConstraints).deviceId);
    return getUserMedia(wanted);
  };
  await plug(own, usb);
  await enter({ ...listening, microphone: true });
  await vi.waitFor(() => expect(room.publisher.microphone).toBe(true));
  await room.publisher.use('audioinput', 'u1');
  expect(asked.at(-1)).toEqual({ exact: 'u1' });
  await plug(own);
  expect(devices.chosen('audioinput')).toBe('');
  await plug(own, { ...usb, deviceId: 'u2' });
  expect(devices.chosen('audioinput'), 'plugged in elsewhere it has another id').toBe('u2');
  await vi.waitFor(() => expect(asked.at(-1)).toBe('u2'));
  devices.choose('audioinput', '');
});

test('a microphone opens although the headset chosen for it is gone', async () => {
  const seen = engine();
  await enter();
  devices.list = [{ kind: 'audioinput', deviceId: 'u1', label: 'USB' }];
  await room.publisher.use('audioinput', 'u1');
  await devices.refresh();
  let asked: unknown;
  const { getUserMedia } = seen.devices;
  seen.devices.getUserMedia = (wanted) => {
    asked = structuredClone(wanted.audio);
    return getUserMedia(wanted);
  };
  await room.publisher.setMicrophone(true);
  devices.choose('audioinput', '');
  expect(asked).toMatchObject({
    deviceId: { ideal: 'u1' },
    echoCancellation: true,
  });
});

test('saving data asks for compact audio, and for the small camera of the floor alone', async () => {
  const seen = engine();
  room = new MediaRoom(token);
  await room.join({ ...listening, pictures: false, speaker: true });
  const participants = ['p02', 'p03'].map((person) => {
    const tracks = [
      { sid: `voice-${person}`, type: TrackType.AUDIO, source: TrackSource.MICROPHONE },
      { sid: `camera-${person}`, type: TrackType.VIDEO, source: TrackSource.CAMERA },
    ];
    return new ParticipantInfo({ sid: person, identity: `${person}.a`, state: 2, tracks });
  });
  seen.say({ case: 'update', value: new ParticipantUpdate({ participants }) });
  await vi.waitFor(() => expect([...seen.declined]).toEqual(['camera-p02', 'camera-p03']));
  await vi.waitFor(() => expect(seen.settings.get('voice-p03')?.fps).toBe(10));

  room.follow({ floor: null, chair: 'p02' });
  await vi.waitFor(() => expect([...seen.declined]).toEqual(['camera-p03']));
  room.follow({ floor: { person: 'p03' } as never, chair: 'p02' });
  await vi.waitFor(() => expect([...seen.declined]).toEqual(['camera-p02']));
  await vi.waitFor(() => expect(seen.settings.get('camera-p03')?.quality).toBe(VideoQuality.LOW));
  const priorities = () => ['p02', 'p03'].map((id) => seen.settings.get(`voice-${id}`)?.priority);
  await vi.waitFor(() => expect(priorities()).toEqual([0, 1]));

  await room.setMode('listenOnly');
  await vi.waitFor(() => expect(seen.declined.size).toBe(2));
  await room.setMode('full');
  await vi.waitFor(() => {
    expect(seen.declined.size).toBe(0);
    expect(seen.settings.get('voice-p03')?.fps).toBe(0);
    expect(seen.settings.get('camera-p02')?.quality).toBe(VideoQuality.HIGH);
  });
});

test('a device without any track pauses pictures for as long as its line is poor', async () => {
  const seen = engine();
  seen.roundTrip = 1.1;
  vi.useFakeTimers();
  void enter();
  await pass(20_000);
  expect(room.store.state.weak).toBe(true);
  seen.roundTrip = 0.04;
  await pass(20_000);
  expect(room.store.state.weak).toBe(false);
  seen.roundTrip = 1.5;
  await pass(10_000);
  expect(room.store.state.weak).toBe(true);
});

test('a fair line saves data although it shows pictures', async () => {
  const seen = engine();
  seen.roundTrip = 0.6;
  vi.useFakeTimers();
  void enter();
  await pass(6000);
  expect([room.store.state.weak, room.savesData]).toEqual([false, true]);
  seen.roundTrip = 0.04;
  await pass(4000);
  expect(room.savesData).toBe(false);
});

test('a line that pauses the pictures saves data and asks for compact audio', async () => {
  const seen = engine();
  seen.roundTrip = 1.1;
  room = new MediaRoom(token);
  await room.join({ ...listening, pictures: true });
  const tracks = [{ sid: 'voice', type: TrackType.AUDIO, source: TrackSource.MICROPHONE }];
  const participants = [new ParticipantInfo({ sid: 'p02', identity: 'p02.a', state: 2, tracks })];
  seen.say({ case: 'update', value: new ParticipantUpdate({ participants }) });
  await vi.waitFor(() => expect(seen.settings.get('voice')?.fps).toBe(10));
  expect([room.mode, room.savesData]).toEqual(['full', true]);
});

test.each(['camera', 'screen'])('a %s switched off during a drop stays off', async (source) => {
  const seen = engine();
  Object.assign(seen.devices, { getDisplayMedia: async () => new Stream([new Source('video')]) });
  let meanwhile = async () => {};
  const tokens = vi.fn(() => meanwhile().then(token));
  room = new MediaRoom(tokens);
  await room.join({ ...listening, camera: source === 'camera' });
  await room.publisher.share(source === 'screen');
  await vi.waitFor(() => expect(room.publisher.camera || room.publisher.sharing).toBe(true));
  const { track } = seen.senders.at(-1)!;

  meanwhile = () =>
    source === 'camera' ? room.setMode('listenOnly') : room.publisher.share(false);
  seen.say({ case: 'leave', value: new LeaveRequest({ action: LeaveRequest_Action.RECONNECT }) });
  await vi.waitFor(() => expect([tokens.mock.calls.length, room.state]).toEqual([2, 'on']), 5000);
  expect([track?.readyState, room.publisher.camera, room.publisher.sharing]).toEqual([
    'ended',
    false,
    false,
  ]);
});

test('a speaker is not asked to switch on a microphone that is connecting', async () => {
  engine();
  await enter();
  const step = () => floorStep(room, () => {});
  expect(step()).toMatchObject({ button: 'Bật tiếng để nói', tone: 'ok' });
  const opening = room.publisher.setMicrophone(true);
  expect(step()).toMatchObject({ button: 'Đang nối tiếng, xin chờ', tone: 'wait', waiting: true });
  await opening;
  await vi.waitFor(() => expect(step()).toMatchObject({ button: 'Tôi nói xong', tone: 'ok' }));
});

test('a speaker waits for the media to load and join, unless they sit in the meeting room', () => {
  engine();
  const buttonOf = (media: MediaRoom | null, here = false) =>
    floorStep(media, () => {}, here).button;
  void enter();
  expect([buttonOf(null), buttonOf(room)]).toEqual(Array(2).fill('Đang nối tiếng, xin chờ'));
  expect(buttonOf(null, true)).toBe('Tôi nói xong');
});
