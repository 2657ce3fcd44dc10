/** One transcript, kept up to date while it grows or a language model is at it. */
import { get, post, put, Refused, sentence } from '$lib/api/client';
import type { Advice, SessionWords, SpokenLine } from './types';

const EVERY_MS = 5000;

export class Reading {
  words = $state.raw<SessionWords | null>(null);
  trouble = $state('');
  #loading = false;

  constructor(readonly path: string) {}

  /** Gives what ends it. */
  follow(growing: boolean): () => void {
    void this.load();
    const timer = setInterval(() => {
      const waiting = this.words?.advice?.some((one) => one.state === 'waiting');
      if (document.hidden) return;
      if (waiting) void this.load();
      else if (growing || this.words?.stage === 'open') void this.load(this.words?.version);
    }, EVERY_MS);
    return () => clearInterval(timer);
  }

  async load(known?: number) {
    if (this.#loading) return;
    this.#loading = true;
    try {
      this.#take(await get(known ? `${this.path}?known=${known}` : this.path));
      this.trouble = '';
    } catch (error) {
      this.trouble = sentence(error);
    } finally {
      this.#loading = false;
    }
  }

  async mend(line: SpokenLine, before: string, text: string) {
    try {
      this.#take(await put(`${this.path}/lines/${line.id}`, { text, before }));
    } catch (error) {
      if (error instanceof Refused && error.code === 'words_changed') void this.load();
      throw error;
    }
  }

  async ask(about: Advice['about'], item: string | null) {
    this.#take(await post(`${this.path}/advice`, { about, item }));
  }

  #take(told: SessionWords | undefined) {
    if (told && told.version >= (this.words?.version ?? 0)) this.words = told;
  }
}
