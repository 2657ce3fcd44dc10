/** The file of a dispatch, from choosing it until the server has it. */
import { upload } from '$lib/api/files';
import type { Preview } from '$lib/api/types';
import { storeUnchanged, uploadForm } from '$features/documents/papers/attachment-files';

export class Enclosure {
  /** A converted file that the officer must look at before it is sent. */
  preview = $state.raw<Preview | null>(null);
  /** The hash of the chosen files, once the server has them. */
  sha256 = '';
  /** The name of the chosen file, or of the one that was dropped. */
  name = $state('');
  #files = $state.raw<File[]>([]);
  /** A browser cannot fill a chooser again, so the officer must be told. */
  readonly dropped = $derived(!!this.name && !this.#files.length);

  choose(files: FileList | null) {
    this.#files = Array.from(files ?? []);
    this.name = this.#files[0]?.name ?? '';
    this.sha256 = '';
  }

  /** Forgets the file and keeps its name. */
  drop() {
    this.#files = [];
    this.sha256 = '';
  }

  /** Uploads the chosen files, if any. Resolves to false if their preview must be confirmed first. */
  async upload(): Promise<boolean> {
    if (this.sha256 || !this.#files.length) return true;
    if (await storeUnchanged(this.#files, (form) => this.#store(form))) return true;
    this.preview = await upload('/api/officer/previews', uploadForm(this.#files));
    return false;
  }

  async confirm(preview: Preview) {
    await this.#store(uploadForm([], { preview: preview.id }));
    this.preview = null;
  }

  async #store(form: FormData) {
    this.sha256 = (await upload('/api/officer/enclosures', form)).sha256;
  }
}
