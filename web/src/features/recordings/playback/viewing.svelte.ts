/** A page's use of one recording: opening it, and playing a chapter or the key points in a row. */
import { get, post } from '$lib/api/client';
import { isOfficerUrl, type DossierUrl, type SessionUrl } from '$lib/api/routes';
import type { LoggedChapter } from '$lib/api/types';
import { Action } from '$lib/state/action.svelte';
import { self } from '$lib/state/me.svelte';
import { Remembered } from '$lib/state/remembered.svelte';
import { keepSittingPurpose, sittingPurpose } from '$features/accounts/access/sitting-purpose';
import { intersect, merge, total, type Span } from '../late-speech/spans';
import { chapterAt, chaptersOf, type Chapter, type Excerpt } from './chapters';
import { excerptsOf, keyMomentsOf } from './key-moments';
import { Player } from './player.svelte';

/** A position this far outside the current excerpt means that the listener has moved away. */
const MOVED_MS = 15_000;
const SHORTEST_MS = 3000;
/** A chapter is heard once this share of its excerpts has played, not counting lead and tail. */
const HEARD_SHARE = 0.8;

/** Speech that arrives late changes a point's end or figures, which makes it unheard again. */
const keyOf = ({ from, to, figures }: Chapter) => `${from}/${to}/${figures}`;

export class Viewing {
  player = $state.raw<Player | null>(null);
  /** What an officer's openings are logged with. Empty until it is stated. */
  purpose = $state(sittingPurpose());
  asksPurpose = $state(false);
  /** The excerpts that are still to play, the current one first. */
  queue = $state.raw<readonly Excerpt[]>([]);
  readonly opening = new Action({ stepUp: true });
  #kept = $derived.by(
    () => new Remembered<string[]>(`heard/${self.me?.account_id}${this.base()}`, [], 'tab'),
  );
  #onOpen: ((player: Player) => void) | undefined;

  constructor(
    readonly base: () => SessionUrl | DossierUrl,
    private readonly logged: () => readonly LoggedChapter[] = () => [],
  ) {}

  chapters = $derived.by(() => chaptersOf(this.logged(), this.player?.recording));
  points = $derived(this.chapters.filter(({ kind }) => kind !== 'item'));
  keyMoments = $derived(keyMomentsOf(this.chapters, this.player?.recording));
  unheard = $derived(this.keyMoments.filter(({ chapter }) => !this.heard(chapter)));
  start = $derived(Date.parse(this.player?.recording.started_at ?? ''));
  #now = $derived(this.start + Math.ceil((this.player?.at ?? 0) / 500) * 500);
  current = $derived(chapterAt(this.chapters, this.#now));
  laterPoints = $derived(
    this.keyMoments.filter(({ excerpts }) => excerpts.every(({ from }) => from > this.#now)),
  );

  heard(chapter: Chapter): boolean {
    if (this.#kept.value.includes(keyOf(chapter))) return true;
    const moment = this.keyMoments.find((other) => keyOf(other.chapter) === keyOf(chapter));
    if (!this.player || !moment) return false;
    const excerpts = merge(moment.excerpts.map((excerpt) => this.#inRecording(excerpt)));
    const needed = intersect(excerpts, [this.#inRecording({ from: chapter.at, to: chapter.to })]);
    return total(intersect(needed, this.player.heard)) > HEARD_SHARE * total(needed);
  }

  /** What lies outside the recording becomes its first or last seconds. */
  #inRecording({ from, to }: Excerpt): Span {
    const length = this.player?.recording.duration_ms ?? 0;
    const start = Math.max(0, Math.min(from - this.start, length - SHORTEST_MS));
    return { start, end: Math.min(Math.max(to - this.start, start + SHORTEST_MS), length) };
  }

  /** Keeps what has been heard across reloads of this tab. Call it from an effect. */
  keepHeard() {
    const heard = this.chapters.filter((chapter) => this.heard(chapter)).map(keyOf);
    const added = heard.filter((key) => !this.#kept.value.includes(key));
    if (added.length) this.#kept.value = [...this.#kept.value, ...added];
  }

  /** Runs `then` once the recording is open. An officer first states a purpose. */
  open(then?: (player: Player) => void) {
    if (this.player) return then?.(this.player);
    this.#onOpen = then;
    if (isOfficerUrl(this.base()) && !this.purpose) this.asksPurpose = true;
    else void this.load();
  }

  openFor(purpose: string) {
    this.purpose = purpose;
    this.asksPurpose = false;
    void this.load();
  }

  /** Each call is written to the access log. */
  load = () =>
    this.opening.run(async () => {
      const base = this.base();
      if (isOfficerUrl(base) && this.purpose) {
        await post(`${base}/purpose`, { purpose: this.purpose });
        keepSittingPurpose(this.purpose);
      }
      this.player = new Player(await get(`${base}/recording`), this.player);
      this.#onOpen?.(this.player);
      this.#onOpen = undefined;
    });

  playFrom(time: number) {
    this.queue = [];
    this.open((player) => player.listen(time - this.start));
  }

  /** Resumes after a pause, or plays those not yet heard. */
  playKeyPoints() {
    if (!this.queue.length) this.open(() => this.#play(excerptsOf(this.unheard)));
    else if (!this.player?.playing) this.player?.toggle();
  }

  playLaterPoints() {
    this.#play(excerptsOf(this.laterPoints));
  }

  /** Goes to the next excerpt when the current one has ended. Call it as the position changes. */
  advance() {
    const [player, excerpt] = [this.player, this.queue[0]];
    if (!player || !excerpt) return;
    const { start: from, end: to } = this.#inRecording(excerpt);
    if (player.at < from - MOVED_MS || player.at > to + MOVED_MS) this.queue = [];
    else if (player.at >= to) this.#play(this.queue.slice(1));
  }

  pause() {
    if (this.player?.playing) this.player.toggle();
  }

  #play(queue: readonly Excerpt[]) {
    this.queue = queue;
    if (!queue[0]) return this.pause();
    this.player?.listen(this.#inRecording(queue[0]).start);
  }
}
