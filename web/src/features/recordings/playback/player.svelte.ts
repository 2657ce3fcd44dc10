/**
 * The player's state: one clock for all tracks of a recording. The clock follows one voice, which
 * therefore plays undisturbed, and the other tracks follow the clock.
 */
import type { RecordedCount, Recording, TrackListed } from '$lib/api/types';
import { merge, type Span } from '../late-speech/spans';
import { countAt } from './counts';
import { Mixer } from './mixer';
import { playable, type TrackPlayer } from './track-player';
import { nextVote, attachmentsAt, voteAt } from './matter';
import { stillHeard } from './points';
import {
  covers,
  itemAt,
  mainPerson,
  nameOf,
  nextTurn,
  personRows,
  screenAt,
  segmentAt,
  speakerAt,
  trackKey,
} from './timeline';

const SPEEDS = [1, 1.25, 1.5, 2] as const;

/** Waiting for a file shorter than this is not shown as loading. */
const PATIENCE_MS = 300;
const STEP_MS = 10_000;
/** The longest that one track's loading holds up tracks that could play. */
const MAX_HOLD_MS = 3000;
/** A hidden page gets no animation frames, so a timer keeps its sound playing. */
const HIDDEN_STEP_MS = 100;
/** Browsers report a voice's time in steps; differences up to this size are smoothed. */
const JITTER_MS = 60;
/** With each frame the clock makes up this share of such a difference. */
const YIELDS = 0.1;
/** `heard` grows in steps of this length, not with every frame. */
const HEARD_STEP_MS = 400;

function setMediaKeys(handlers: Record<'play' | 'pause', (() => void) | null>) {
  if (!('mediaSession' in navigator)) return;
  navigator.mediaSession.setActionHandler('play', handlers.play);
  navigator.mediaSession.setActionHandler('pause', handlers.pause);
}

export class Player {
  /** Milliseconds after the start of the recording. */
  at = $state(0);
  playing = $state(false);
  speed = $state<(typeof SPEEDS)[number]>(1);
  /** The person or place chosen to be seen large; null follows the floor. */
  chosen = $state<string | null>(null);
  everybody = $state(false);
  /** From 0 to 1. */
  volume = $state(1);
  loading = $state(false);
  /** The address of a file of this moment that could not be played; '' while all are. */
  failed = $state('');
  /** Why that file failed, once it is known. */
  why = $state('');
  /** The browser stopped it, and wants a press. */
  held = $state(false);
  /** This device has a player for recordings. */
  readonly able = playable();
  /** How often what failed was fetched anew. */
  tries = $state(0);
  /** The parts that have played with no voice missing. */
  heard = $state.raw<Span[]>([]);

  /** It played until its proof ended, and whoever follows plays on. */
  interrupted = false;

  #reels = new Set<TrackPlayer>();
  #mixer: Mixer | undefined;
  #last: string | null = null;
  /** Set if `chosen` was enlarged by a press on their face, with the count of that moment. */
  #enlarged: { count: RecordedCount | null } | null = null;
  #frame = 0;
  #before = 0;
  #timer: ReturnType<typeof setInterval> | undefined;
  /** Whether the clock advances: it is playing, and waits for no track. */
  #running = false;
  /** The voice that the clock follows. */
  #leader: TrackPlayer | undefined;
  /** The start of what has played and is not yet in `heard`. */
  #heardFrom = 0;

  /** Goes on where the one `before` stands, if there was one. */
  constructor(
    readonly recording: Recording,
    before: Player | null = null,
  ) {
    if (!before) return;
    this.seek(before.at);
    this.heard = stillHeard(before.heard, before.recording, recording);
    this.speed = before.speed;
    this.volume = before.volume;
    this.chosen = before.chosen;
    this.everybody = before.everybody;
    this.#last = before.#last;
    this.playing = before.playing || before.interrupted;
  }

  // Derived, so that what shows them is drawn anew when they change and not with every frame.
  speaker = $derived.by(() => speakerAt(this.recording, this.at));
  item = $derived.by(() => itemAt(this.recording, this.at));
  vote = $derived.by(() => voteAt(this.recording, this.at));
  /** The roll call or vote, and the shared screen, unless the viewer has chosen another view. */
  count = $derived.by(() => (this.#follows ? countAt(this.recording, this.at) : null));
  screen = $derived.by(() => (this.#follows ? screenAt(this.recording, this.at) : null));
  papers = $derived.by(() => (this.item ? attachmentsAt(this.recording, this.item.at_ms) : []));
  rows = $derived.by(() => personRows(this.recording));
  /** Whose row stands out: the person chosen, or whoever speaks. */
  followed = $derived.by(() => (this.everybody ? null : this.chosen) ?? this.speaker);
  #second = $derived.by(() => Math.floor(this.at / 1000) * 1000);
  /** Whether anybody else speaks later, and whether there is another vote. */
  later = $derived.by(() => ({
    turn: nextTurn(this.recording, this.#second, this.speaker) !== null,
    vote: nextVote(this.recording, this.#second) !== null,
  }));
  gap = $derived.by(
    () => this.recording.gaps.find((gap) => gap.from_ms <= this.at && this.at < gap.to_ms) ?? null,
  );
  /** The speaker's drop at this moment: their speech is lost, or was sent later. */
  drop = $derived.by(
    () =>
      this.recording.marks.find(
        (mark) => ['late', 'lost'].includes(mark.kind) && covers(mark, this.at),
      ) ?? null,
  );

  get #follows(): boolean {
    return this.chosen === null && !this.everybody;
  }

  /** Whose picture is large now. */
  get main(): string | null {
    return mainPerson(this.recording, this.at, this.chosen, this.#last);
  }

  /** That moment of the recording, as the clock showed it. */
  when(ms: number): Date {
    return new Date(Date.parse(this.recording.started_at) + ms);
  }

  nameOf(key: string): string {
    return nameOf(this.recording, key);
  }

  /** A place has no short name, and keeps its own. */
  shortName(person: string | null, name: string): string {
    return this.recording.short_names[person ?? ''] ?? name;
  }

  /** One person, or whoever speaks. */
  watch(key: string | null) {
    this.chosen = key;
    this.everybody = false;
    this.#enlarged = null;
  }

  /** Shows one face large, until a roll call or vote begins or ends. */
  enlarge(key: string) {
    this.watch(key);
    this.#enlarged = { count: countAt(this.recording, this.at) };
  }

  /** The picture of a person or place now: a shared screen before a camera. */
  pictureOf(key: string): TrackListed | null {
    const tracks = this.recording.tracks.filter(
      (track) => track.kind === 'video' && trackKey(track) === key,
    );
    const now = tracks.filter((track) => segmentAt(track, this.at));
    return now.find((track) => track.source.startsWith('screen')) ?? now[0] ?? tracks[0] ?? null;
  }

  start() {
    this.#mixer = new Mixer(this.recording.gains);
    // Otherwise a headset's button pauses only the elements, which the next frame starts again.
    setMediaKeys({ pause: () => (this.playing = false), play: () => this.#play() });
    this.#frame = requestAnimationFrame(this.#step);
    this.#timer = setInterval(
      () => document.hidden && this.#tick(performance.now()),
      HIDDEN_STEP_MS,
    );
  }

  stop() {
    cancelAnimationFrame(this.#frame);
    clearInterval(this.#timer);
    for (const reel of this.#reels) reel.stop();
    this.#reels.clear();
    this.#mixer?.close();
    setMediaKeys({ pause: null, play: null });
  }

  add(reel: TrackPlayer): () => void {
    this.#reels.add(reel);
    return () => {
      this.#reels.delete(reel);
      reel.stop();
    };
  }

  /** Must be called from a press, as must `listen`. */
  toggle() {
    if (!this.playing && this.at >= this.recording.duration_ms) this.seek(0);
    if (this.playing) this.playing = false;
    else this.#play();
  }

  #play() {
    this.playing = this.able;
    this.held = false;
    this.#mixer?.resume();
    if (this.playing) for (const reel of this.#reels) reel.press();
  }

  seek(ms: number) {
    this.#running = false;
    this.#leader = undefined;
    this.at = this.#heardFrom = Math.min(Math.max(0, ms), this.recording.duration_ms);
  }

  back() {
    this.seek(this.at - STEP_MS);
  }

  ahead() {
    this.seek(this.at + STEP_MS);
  }

  /** To where the next person begins to speak, or the next vote. Where none is left it stays. */
  next(what: 'turn' | 'vote') {
    const at =
      what === 'turn'
        ? nextTurn(this.recording, this.at, this.speaker)
        : nextVote(this.recording, this.at);
    if (at !== null) this.seek(at);
  }

  faster() {
    const next = (SPEEDS.indexOf(this.speed) + 1) % SPEEDS.length;
    this.speed = SPEEDS[next]!;
  }

  interrupt() {
    this.interrupted = this.playing;
    this.playing = false;
  }

  retry() {
    for (const reel of this.#reels) reel.retry();
    this.failed = '';
    this.tries += 1;
  }

  listen(ms: number) {
    this.seek(ms);
    this.#play();
  }

  #countHeard() {
    if (this.#voices().some(({ state, waited }) => state === 'failed' || waited > MAX_HOLD_MS))
      this.#heardFrom = this.at;
    if (this.at - this.#heardFrom < HEARD_STEP_MS) return;
    this.heard = merge([...this.heard, { start: this.#heardFrom, end: this.at }]);
    this.#heardFrom = this.at;
  }

  #voices(): TrackPlayer[] {
    return [...this.#reels].filter(({ track }) => track.kind === 'audio');
  }

  #advance(passed: number) {
    if (this.#leader?.position == null) {
      const sounding = this.#voices().filter(({ position }) => position !== null);
      this.#leader = sounding.find(({ track }) => trackKey(track) === this.speaker) ?? sounding[0];
    }
    const expected = this.at + passed * this.speed;
    const error = (this.#leader?.position ?? expected) - expected;
    const at = expected + error * (Math.abs(error) > JITTER_MS * this.speed ? 1 : YIELDS);
    this.at = Math.min(Math.max(this.at, at), this.recording.duration_ms);
    this.#countHeard();
    if (this.at >= this.recording.duration_ms) this.playing = false;
  }

  /** Whether the clock must wait for a track. Video never interrupts sound. */
  #mustWait(): boolean {
    const loading = [...this.#reels].filter(({ state }) => state === 'loading');
    const voices = loading.filter(({ track }) => track.kind === 'audio');
    if (!this.#voices().some(({ state }) => state === 'playing'))
      return (
        voices.length > 0 || (!this.#running && loading.some(({ waited }) => waited < MAX_HOLD_MS))
      );
    // Tracks that are ready at about the same time start together.
    if (!this.#running && loading.some(({ waited }) => waited < PATIENCE_MS)) return true;
    return voices.some(({ waited }) => PATIENCE_MS <= waited && waited < MAX_HOLD_MS);
  }

  #step = (now: number) => {
    this.#frame = requestAnimationFrame(this.#step);
    this.#tick(now);
  };

  #tick(now: number) {
    // After a long pause between frames, time stands rather than leaps. Hidden pages that are
    // silent get one timer call a second.
    const passed = Math.min(document.hidden ? 1000 : 250, Math.max(0, now - this.#before));
    this.#before = now;
    if (this.playing && this.#running) this.#advance(passed);
    else this.#leader = undefined;
    this.#last = this.speaker ?? this.#last;
    if (this.#enlarged && this.#enlarged.count !== countAt(this.recording, this.at)) {
      this.chosen = null;
      this.#enlarged = null;
    }
    const reels = [...this.#reels];
    const running = this.playing && this.#running;
    for (const reel of reels)
      reel.sync(this.at, running, this.speed, passed, reel === this.#leader);
    if (this.playing) this.#mixer?.apply(this.#voices(), this.at, this.volume);
    if (reels.some(({ held }) => held)) this.held = true;
    if (this.held) this.playing = false;
    this.#running = this.playing && !this.#mustWait();
    this.failed = reels.find(({ state }) => state === 'failed')?.failing ?? '';
    // Among many faces one is nearly always loading, which holds nothing up.
    const showsWaits = !(this.count && this.#running);
    this.loading = !this.failed && showsWaits && reels.some(({ waited }) => waited > PATIENCE_MS);
  }
}
