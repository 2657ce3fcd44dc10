/** One transcript, polled while it grows or a language model works on it. */
import { untrack } from 'svelte';
import { errorCode, get, post, put } from '$lib/api/client';
import { isOfficerUrl } from '$lib/api/routes';
import { Resource } from '$lib/state/resource.svelte';
import type { DossierUrl, SessionUrl } from '$lib/api/routes';
import type { Advice, SessionWords, SpokenLine } from './types';

const EVERY_MS = 5000;

type Editable = `${SessionUrl}/${'heard' | 'words'}`;

/** Made while a component is created, and loaded as long as that lives. */
export class TranscriptStore {
  readonly #loaded: Resource<SessionWords | null>;

  constructor(
    private readonly url: () => Editable | `${DossierUrl}/words`,
    { enabled = (): boolean => true, growing = false } = {},
  ) {
    this.#loaded = new Resource(() => (enabled() ? this.#load(url()) : null)).follow();
    this.#loaded.poll(
      () => enabled() && (growing || this.words?.stage === 'open' || this.#advising) && EVERY_MS,
    );
  }

  get words(): SessionWords | null {
    return this.#loaded.value;
  }

  get error(): string {
    return this.#loaded.error;
  }

  async mend(line: SpokenLine, before: string, text: string) {
    try {
      this.#take(await put(`${this.#editable}/lines/${line.id}`, { text, before }));
    } catch (error) {
      if (errorCode(error) === 'words_changed') await this.#loaded.reload();
      throw error;
    }
  }

  async ask(about: Advice['about'], item: string | null) {
    this.#take(await post(`${this.#editable}/advice`, { about, item }));
  }

  get #advising(): boolean {
    return !!this.words?.advice?.some((one) => one.state === 'waiting');
  }

  get #editable(): Editable {
    const url = this.url();
    if (isOfficerUrl(url)) throw new Error('officers only read a transcript');
    return url;
  }

  /** The response is empty while the `known` version stands. Advice has no version. */
  async #load(url: Editable | `${DossierUrl}/words`) {
    const known = untrack(() => !this.#advising && this.words?.version);
    return this.#newer(await (known ? get(`${url}?known=${known}`) : get(url)));
  }

  #newer(words: SessionWords | undefined) {
    return words && words.version >= (this.words?.version ?? 0) ? words : this.words;
  }

  #take(words: SessionWords) {
    this.#loaded.value = this.#newer(words);
  }
}
