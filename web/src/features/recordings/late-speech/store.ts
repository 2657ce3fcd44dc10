/**
 * One session's sound and choices, in memory and in a cache that survives a reload. They are not in
 * the IndexedDB database, where a ballot would wait for their writes.
 */
import { blockAt, type Block } from './pcm';
import type { Choices } from './plan';

const CHOICES = '/choices';
const pathOf = (block: Block) => `/${block.start}`;
const pathsIn = async (cache: Cache | null) =>
  (await cache?.keys())?.map(({ url }) => new URL(url).pathname) ?? [];

export class SpeechStore {
  blocks: Block[] = [];
  choices: Choices = { approved: [], discarded: [] };
  #written = new WeakSet<Block>();
  /** The cache has older choices than these. */
  #unsaved = false;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(readonly name: string) {}

  add(block: Block) {
    this.blocks.push(block);
    void this.#inTurn(async () => {
      await this.#put(pathOf(block), block.samples);
      this.#written.add(block);
    });
  }

  choose(choices: Choices) {
    return this.#inTurn(async () => {
      this.choices = choices;
      this.#unsaved = true;
      await this.#put(CHOICES, JSON.stringify(choices));
      this.#unsaved = false;
    });
  }

  /** The cache goes with the last block, which may be one that another tab has just written. */
  remove(which: (block: Block) => boolean) {
    return this.#inTurn(async () => {
      const removed = this.blocks.filter(which);
      this.blocks = this.blocks.filter((block) => !which(block));
      const cache = await this.#existing();
      await Promise.all(removed.map((block) => cache?.delete(pathOf(block))));
      if (this.blocks.length) return;
      if ((await pathsIn(cache)).every((path) => path === CHOICES)) await caches.delete(this.name);
    });
  }

  /** Erases everything, whichever tab wrote it. */
  clear() {
    return this.#inTurn(() => {
      this.blocks = [];
      return caches.delete(this.name);
    });
  }

  /** Follows what an earlier visit or another tab has written and erased. */
  load() {
    return this.#inTurn(async () => {
      const cache = await this.#existing();
      const paths = new Set(await pathsIn(cache));
      if (this.#unsaved) paths.delete(CHOICES);
      this.blocks = this.blocks.filter((one) => paths.has(pathOf(one)) || !this.#written.has(one));
      for (const block of this.blocks) paths.delete(pathOf(block));
      for (const path of paths) {
        const found = await cache?.match(path);
        if (found && path === CHOICES) this.choices = (await found.json()) as Choices;
        else if (found) {
          const block = blockAt(Number(path.slice(1)), new Int16Array(await found.arrayBuffer()));
          this.blocks.push(block);
          this.#written.add(block);
        }
      }
    });
  }

  async #existing() {
    return (await caches.has(this.name)) ? caches.open(this.name) : null;
  }

  async #put(path: string, body: BodyInit) {
    await (await caches.open(this.name)).put(path, new Response(body));
  }

  /** With a full disk or in a private window, memory alone serves until the page is left. */
  #inTurn(work: () => Promise<unknown>) {
    return (this.#queue = this.#queue.then(work).catch(() => {}));
  }
}
