/** Plays a paper's passages one after another, loading the next while one is heard. */
import { errorMessage } from '$lib/api/client';
import { getFile } from '$lib/api/files';
import { t } from '$texts/vi/read-aloud';

export class Playlist {
  state = $state<'stopped' | 'loading' | 'playing' | 'paused'>('stopped');
  /** The passage that is heard, or at which playing stopped early. */
  at = $state<number | null>(null);
  error = $state('');
  readonly #audio = new Audio();
  readonly #files = new Map<number, Promise<Blob>>();
  /** Counts plays and stops, so that a file which arrives after either is not played. */
  #turn = 0;

  constructor(
    private readonly urlOf: (passage: number) => string,
    private readonly count: () => number,
  ) {
    this.#audio.onended = () => void this.#play((this.at ?? 0) + 1);
    // Also when a call or a headset's button pauses it.
    this.#audio.onpause = () => {
      if (this.state === 'playing' && !this.#audio.ended) this.state = 'paused';
    };
    this.#audio.onplay = () => (this.state = 'playing');
  }

  /** Call it in a press: iOS lets an element play later only if it was loaded in one. */
  start(passage: number) {
    if (this.state === 'paused' && passage === this.at) return void this.#sound();
    this.#audio.load();
    void this.#play(passage);
  }

  pause() {
    this.#turn++;
    this.state = this.state === 'playing' ? 'paused' : 'stopped';
    this.#audio.pause();
  }

  close() {
    this.pause();
    URL.revokeObjectURL(this.#audio.src);
  }

  #file(passage: number): Promise<Blob> {
    const file = this.#files.get(passage) ?? getFile(this.urlOf(passage));
    this.#files.set(passage, file);
    // A file that failed ahead of time is asked for again at its turn, which shows the error.
    file.catch(() => this.#files.delete(passage));
    return file;
  }

  async #play(passage: number) {
    const turn = ++this.#turn;
    const over = passage >= this.count();
    this.error = '';
    this.state = over ? 'stopped' : 'loading';
    this.at = over ? null : passage;
    if (over) return;
    try {
      const file = await this.#file(passage);
      if (turn !== this.#turn) return;
      this.#files.delete(passage);
      URL.revokeObjectURL(this.#audio.src);
      this.#audio.src = URL.createObjectURL(file);
    } catch (error) {
      if (turn === this.#turn) this.#fail(errorMessage(error));
      return;
    }
    if (passage + 1 < this.count()) void this.#file(passage + 1);
    await this.#sound();
  }

  async #sound() {
    const turn = this.#turn;
    try {
      await this.#audio.play();
    } catch {
      if (turn === this.#turn) this.#fail(t('unplayable'));
    }
  }

  #fail(error: string) {
    this.state = 'stopped';
    this.error = error;
  }
}
