/**
 * Text that was typed and not sent. The device keeps it for its account until it is sent or dropped,
 * until sign-out, or for a week. Never use this for a secret ballot or a state secret.
 */
import { untrack } from 'svelte';
import type { Edit } from './edit.svelte';
import { self } from './me.svelte';
import { Remembered } from './remembered.svelte';

const PREFIX = 'unsent/';
const KEPT_MS = 7 * 24 * 3_600_000;

const stored = <T>(key: string, lasting?: 'tab') =>
  new Remembered<{ at: number; value: T } | null>(key, null, lasting);

/** For text that outlives its form. A form's own text needs only `keepUnsent`. */
export class Unsent<T> {
  readonly #account = untrack(() => self.me?.account_id);
  readonly #stored;

  constructor(
    key: string,
    private readonly blank: T,
  ) {
    // Without an account nobody signs out, so the text goes with the tab.
    this.#stored = stored<T>(`${PREFIX}${this.#account}/${key}`, this.#account ? undefined : 'tab');
  }

  get value(): T {
    return this.#stored.value?.value ?? this.blank;
  }

  /** Ignored once the sign-in has ended: an expiry drops nothing, and a sign-out leaves nothing. */
  set value(value: T) {
    if (untrack(() => self.me?.account_id) !== this.#account) return;
    const isBlank = JSON.stringify(value) === JSON.stringify(this.blank);
    this.#stored.value = isBlank ? null : { at: Date.now(), value };
  }

  forget() {
    this.value = this.blank;
  }
}

/**
 * Restores a form's text after a reload. `name` is unique on its page. The text is dropped when it
 * is back at its first value, or when the form is closed.
 */
export function keepUnsent<T>(
  name: string | (() => string),
  read: () => T,
  restore: (text: NonNullable<T>) => unknown,
) {
  const snapshot = () => $state.snapshot(read()) as T;
  const blank = snapshot();
  const key = `${location.pathname}/${typeof name === 'string' ? name : name()}`;
  const unsent = new Unsent(key, blank);
  if (unsent.value !== blank) restore(unsent.value!);
  $effect(() => {
    unsent.value = snapshot();
  });
  // Later, because a teardown still reads the state from before an expired sign-in.
  $effect(() => () => queueMicrotask(() => unsent.forget()));
}

/** The same for the form of a shared record. */
export function keepUnsentEdit<Stored, Form extends object>(
  name: string | (() => string),
  edit: Edit<Stored, Form>,
) {
  keepUnsent(
    name,
    () => edit.unsent,
    (unsent) => edit.restore(unsent),
  );
}

export function eraseOwnUnsent() {
  erase((key) => key.startsWith(`${PREFIX}${self.me?.account_id}/`));
}

export function eraseOldUnsent() {
  erase((key) => Date.now() - (stored(key).value?.at ?? 0) > KEPT_MS);
}

function erase(matches: (key: string) => boolean) {
  try {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(PREFIX) && matches(key)) localStorage.removeItem(key);
  } catch {
    // Storage is forbidden, so it holds nothing.
  }
}
