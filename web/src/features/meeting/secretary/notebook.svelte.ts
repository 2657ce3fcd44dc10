/** What the minute-taker has typed, kept on this device until the log has it. */
import { errorMessage } from '$lib/api/client';
import type { Note } from '$lib/api/types';
import { Remembered } from '$lib/state/remembered.svelte';
import { Unsent } from '$lib/state/unsent.svelte';
import type { Item, Outbox } from '$features/session/protocol/outbox.svelte';

export interface Draft {
  text: string;
  /** Empty: of nobody. */
  person: string;
  kind: Note['kind'];
}

/** In place of an item's id: the session as a whole. */
export const NO_ITEM = '-';

export class Notebook {
  /** Why the last note was refused. Its words are back in the draft. */
  refused = $state('');
  readonly #outbox: Outbox;
  readonly #drafts: Unsent<Record<string, Draft>>;
  readonly #sent: Unsent<Item[]>;
  /** The item that the page stays at; empty while it follows the session. */
  readonly place: Remembered<string>;

  constructor(outbox: Outbox) {
    const key = `notes/${outbox.account}/${outbox.session}`;
    this.#outbox = outbox;
    this.#drafts = new Unsent(`notes/${outbox.session}`, {});
    this.#sent = new Unsent<Item[]>(`notes-sent/${outbox.session}`, []);
    this.place = new Remembered(`${key}/place`, '', 'tab');
    // The server answers a command that it has had before as it did then, and writes nothing.
    queueMicrotask(() => this.#sent.value.forEach((item) => void this.#deliver(item)));
  }

  draft(item: string): Draft | undefined {
    return this.#drafts.value[item];
  }

  write(item: string, draft: Draft | undefined) {
    const { [item]: _, ...others } = this.#drafts.value;
    this.#drafts.value = draft ? { ...others, [item]: draft } : others;
  }

  /** The texts of that item which are on their way to the log. */
  waiting(item: string): string[] {
    const own = this.#sent.value.filter(({ body }) => (body.item ?? NO_ITEM) === item);
    return own.map(({ body }) => String(body.text));
  }

  get unsaved(): number {
    const typed = Object.values(this.#drafts.value).filter(({ text }) => text.trim());
    return typed.length + this.#sent.value.length;
  }

  /** Empties the draft at once, so that writing goes on while the connection is lost. */
  async save(item: string): Promise<void> {
    const draft = this.draft(item);
    if (!draft) return;
    const body = { ...draft, item: item === NO_ITEM ? null : item, person: draft.person || null };
    const command = this.#outbox.item('note', body);
    this.refused = '';
    this.#sent.value = [...this.#sent.value, command];
    this.write(item, undefined);
    await this.#outbox.keep(command).catch(() => {});
    await this.#deliver(command);
  }

  async #deliver(command: Item) {
    try {
      await this.#outbox.send(command);
    } catch (error) {
      this.refused = errorMessage(error);
      this.#giveBack(command);
    }
    this.#sent.value = this.#sent.value.filter((one) => one.command_id !== command.command_id);
  }

  #giveBack({ body }: Item) {
    const item = String(body.item ?? NO_ITEM);
    const text = [body.text, this.draft(item)?.text].filter(Boolean).join('\n');
    this.write(item, { text, person: String(body.person ?? ''), kind: body.kind as Note['kind'] });
  }
}
