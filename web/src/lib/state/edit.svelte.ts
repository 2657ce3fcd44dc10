/** The form of a record that somebody else can edit at the same time. */
import { ApiError, errorCode } from '../api/client';
import { equal, merge, type Change, type MergeOptions } from './merge';

/** The server's codes for a save from a revision that is no longer the newest. */
const STALE = ['stale_revision', 'issue_changed', 'words_changed', 'draft_stale'];
const MAX_TRIES = 3;

interface Options<Stored, Form> extends Pick<MergeOptions, 'whole'> {
  formOf: (stored: Stored) => Form;
  /** The record as it is stored now; undefined when it is gone. */
  reload: () => Promise<Stored | undefined> | Stored | undefined;
  /** One of the other person's changes, in words. */
  describe: (change: Change, theirs: Form) => string;
}

export class Edit<Stored, Form extends object> {
  /** What the fields bind to. */
  form: Form;
  /** The other person's changes that the last save met, for `<OthersChanges>`. */
  others = $state.raw<{ text: string; conflict: boolean }[]>([]);
  #stored: Stored;
  /** The form of `#stored`, and of the record before the last merge. */
  #base: Form;
  #formerBase: Form;
  readonly #options: Options<Stored, Form>;

  constructor(stored: Stored, options: Options<Stored, Form>) {
    const form = options.formOf(stored);
    this.#options = options;
    this.#stored = stored;
    this.#formerBase = form;
    this.#base = $state.raw(form);
    this.form = $state(copy(form));
  }

  get dirty(): boolean {
    return !equal(this.form, this.#base);
  }

  /** What has been typed, with the form that it changes; null if nothing has. */
  get unsent(): { base: Form; form: Form } | null {
    return this.dirty ? { base: this.#base, form: this.form } : null;
  }

  /** Takes back `unsent` after a reload, and shows what others have saved since. */
  restore({ base, form }: { base: Form; form: Form }) {
    this.#base = base;
    this.form = form;
    this.#mergeNewer(this.#stored);
  }

  /** Shows a newer record, unless something has been typed: then the next save merges. */
  follow(stored: Stored) {
    if (!this.dirty) this.#rebase(this.#base, stored);
  }

  /** Merges a newer record into what has been typed, unless both changed the same field. */
  absorb(stored: Stored): boolean {
    const { formOf, whole } = this.#options;
    const { changes } = merge(this.#base, copy(this.form), formOf(stored), { whole });
    if (changes.some((one) => one.conflict)) return false;
    this.#rebase(this.#base, stored);
    return true;
  }

  /**
   * Sends the form with the record that it was read from. If that is stale, merges the newer one
   * in and sends again. Where both changed the same field it rejects instead, and the form keeps
   * one's own value, which the next save writes.
   */
  async save(send: (form: Form, read: Stored) => Promise<Stored | void>): Promise<void> {
    this.others = [];
    for (let tries = 1; ; tries++) {
      const sent = copy(this.form);
      try {
        const saved = await send(sent, this.#stored);
        if (saved) this.#rebase(sent, saved);
        else this.#base = sent;
        return;
      } catch (error) {
        if (!STALE.includes(errorCode(error)) || tries === MAX_TRIES) throw error;
        const newer = await this.#options.reload();
        if (!newer) throw error;
        // No message: `<OthersChanges>` says what happened and what to do.
        if (!this.#mergeNewer(newer)) throw new ApiError('edit_conflict', '', 409);
      }
    }
  }

  /** Settles the conflicts with the other person's values. */
  takeTheirs() {
    const options = { whole: this.#options.whole, prefer: 'theirs' } as const;
    this.form = copy(merge(this.#formerBase, copy(this.form), this.#base, options).merged);
    this.others = [];
  }

  /** Returns whether it merged without a conflict. */
  #mergeNewer(newer: Stored): boolean {
    this.#formerBase = this.#base;
    const found = this.#rebase(this.#base, newer).map((change) => ({
      text: this.#options.describe(change, this.#base),
      conflict: change.conflict,
    }));
    this.others = [...this.others, ...found];
    return !found.some((one) => one.conflict);
  }

  /** Moves what was typed since `from` onto `stored`. */
  #rebase(from: Form, stored: Stored): Change[] {
    const { formOf, whole } = this.#options;
    this.#stored = stored;
    this.#base = formOf(stored);
    const { merged, changes } = merge(from, copy(this.form), this.#base, { whole });
    this.form = copy(merged);
    return changes;
  }
}

const copy = <Form>(form: Form): Form => JSON.parse(JSON.stringify(form)) as Form;
