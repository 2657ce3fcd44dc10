/**
 * Reloads the page at a safe moment if the server has another build, or if the browser no longer
 * asks for a part whose download once failed.
 */
import { request } from '$lib/api/client';
import { isAwaitingCode } from '$lib/browser/lazy-load';
import { Remembered } from '$lib/state/remembered.svelte';
import { router } from '$lib/browser/router.svelte';
import { openSessions } from '$features/session/protocol/open-sessions';
import { nextStep, type Activity } from './safe-moment';

const IN_SESSION_MS = 30_000;
const OTHERWISE_MS = 5 * 60_000;
/** While some servers are upgraded and others not yet, the build changes back and forth. */
const BETWEEN_RELOADS_MS = 60_000;
/** An awaited part that fails this often while the server answers is not being asked for. */
const STUCK_AFTER_FAILURES = 3;

/** The names of the first scripts and styles, whose hashes cover all that they load later. */
function buildOf(page: Document): string {
  const scripts = [...page.querySelectorAll('script[src^="/assets/"]')];
  const styles = page.querySelector('link[rel=stylesheet][href^="/assets/"]');
  return [...scripts.map((one) => one.getAttribute('src')), styles?.getAttribute('href')].join('');
}

/** A browser restores a tab from its cache without asking the server. */
function isFromCache(): boolean {
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return !page?.transferSize;
}

class Upgrade {
  offered = $state(false);

  #build = buildOf(document);
  #outdated = false;
  #broken = false;
  #failuresDespiteServer = 0;
  #isReloading = false;
  #asked = Date.now();
  #pressed = -Infinity;
  #edited = new Set<Element>();
  #reloaded = new Remembered('reloaded', 0, 'tab');

  /** Call in an effect root. */
  watch() {
    if (!this.#build) return; // the development server
    const ask = () => void this.#ask();
    for (const type of ['click', 'keydown', 'input']) addEventListener(type, this.#note, true);
    addEventListener('online', ask);
    document.addEventListener('visibilitychange', ask);
    addEventListener('vite:preloadError', () => {
      this.#broken = true;
      ask();
    });
    setInterval(() => this.#tick(), 1000);
    let first = true;
    $effect(() => {
      void router.path;
      if (!first) this.#pressed = -Infinity;
      if ((first && isFromCache()) || Date.now() - this.#asked > IN_SESSION_MS) ask();
      first = false;
    });
  }

  #note = ({ type, target }: Event) => {
    this.#pressed = Date.now();
    if (type === 'input' && target instanceof Element) this.#edited.add(target);
  };

  #tick() {
    if (Date.now() - this.#asked > (openSessions.size ? IN_SESSION_MS : OTHERWISE_MS)) {
      void this.#ask();
    }
    for (const field of this.#edited) if (!field.isConnected) this.#edited.delete(field);
    if (!isAwaitingCode()) this.#failuresDespiteServer = 0;
    const step = this.#needsReload ? nextStep(this.#activity()) : 'wait';
    this.offered = this.#outdated && step === 'offer';
    if (step === 'reload' && Date.now() - this.#reloaded.value > BETWEEN_RELOADS_MS) {
      void this.#reload();
    }
  }

  get #isStuck(): boolean {
    return this.#failuresDespiteServer >= STUCK_AFTER_FAILURES;
  }

  get #needsReload(): boolean {
    return this.#outdated || this.#isStuck;
  }

  /** Asks once more, so that a working page is never exchanged for a browser's error. */
  async #reload() {
    if (this.#isReloading) return;
    this.#isReloading = true;
    const isAnswered = await this.#ask();
    this.#isReloading = false;
    this.#outdated &&= isAnswered;
    if (!isAnswered || !this.#needsReload || nextStep(this.#activity()) !== 'reload') return;
    this.#reloaded.value = Date.now();
    location.reload();
  }

  /** Resolves to whether the server answered. */
  async #ask(): Promise<boolean> {
    if (!navigator.onLine || (document.hidden && !openSessions.size)) return false;
    this.#asked = Date.now();
    const read = (response: Response) => response.text();
    const page = await request('/', { cache: 'no-cache' }, read).catch(() => '');
    const build = buildOf(new DOMParser().parseFromString(page, 'text/html'));
    if (!build) return false;
    this.#outdated = build !== this.#build;
    if (this.#broken && !this.#outdated) {
      // In the same build the part still exists, and only the line had failed.
      this.#broken = false;
      this.#failuresDespiteServer += 1;
    }
    return true;
  }

  #activity(): Activity {
    const lives = [...openSessions];
    const typed = [...this.#edited].some((field) => (field as HTMLInputElement).value !== '');
    const session = {
      deciding: lives.some(
        ({ view }) => view?.stage === 'roll_call' || view?.motion?.state === 'open',
      ),
      sending: lives.some((live) => live.outbox.pending.length > 0),
      speaking: lives.some(
        ({ view, reported }) =>
          reported.microphone || (!!view?.me && view.floor?.person === view.me),
      ),
    };
    return {
      session: lives.length ? session : null,
      idle: Date.now() - this.#pressed,
      unfinished: typed || !!document.querySelector('dialog[open], .busy'),
      broken: this.#broken || this.#isStuck,
    };
  }
}

export const upgrade = new Upgrade();
