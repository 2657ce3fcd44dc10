/** Loads the media room's code, and tells how much of it has arrived. */
import { request } from '$lib/api/client';
import { noteProgress } from '$lib/browser/lazy-load';

interface CodeFile {
  url: string;
  /** Uncompressed, as they are read. */
  bytes: number;
}

declare global {
  /** The build replaces it (scripts/chunks.js). The development server has no such files. */
  var mediaFiles: CodeFile[] | undefined;
}

/** A faster download shows no progress, which would only flicker. */
const SHOWN_AFTER_MS = 1500;
const TIMEOUT_MS = 180_000;

export class MediaCode {
  /** Null unless a slow download is running. */
  percent = $state<number | null>(null);

  #download: Promise<void> | undefined;

  constructor(private readonly files: CodeFile[] = []) {}

  /** Puts the files into the browser's cache, once. An import would tell no progress. */
  download(): Promise<void> {
    this.#download ??= this.#fetchAll();
    return this.#download;
  }

  async #fetchAll() {
    const total = this.files.reduce((sum, file) => sum + file.bytes, 0);
    const begun = Date.now();
    let received = 0;
    const read = async (response: Response) => {
      const reader = response.body!.getReader();
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        received += part.value.length;
        noteProgress();
        const isSlow = Date.now() - begun > SHOWN_AFTER_MS;
        if (isSlow) this.percent = Math.floor((100 * received) / total);
      }
    };
    // The import asks again for a file that fails.
    await Promise.allSettled(this.files.map(({ url }) => request(url, {}, read, TIMEOUT_MS)));
    this.percent = null;
  }
}

export const mediaCode = new MediaCode(globalThis.mediaFiles);

export async function importMediaRoom() {
  await mediaCode.download();
  return import('./room.svelte');
}
