/** Watches the text fields of a form, to tell whether closing it would lose what was typed. */

type TextField = HTMLInputElement | HTMLTextAreaElement;

/** A search, a password and a sign-in code are not worth a question. */
const KEPT_TYPES = ['text', 'textarea', 'tel', 'email', 'url', 'number', 'date'];

function textField({ target }: Event): TextField | null {
  if (!(target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)) return null;
  const secret = /password|one-time-code/.test(target.getAttribute('autocomplete') ?? '');
  return KEPT_TYPES.includes(target.type) && !secret ? target : null;
}

export class TypedText {
  readonly #firstValues = new WeakMap<TextField, string>();
  readonly #edited = new Set<TextField>();

  readonly onfocusin = (event: Event) => {
    const field = textField(event);
    if (field && !this.#edited.has(field)) this.#firstValues.set(field, field.value);
  };

  readonly oninput = (event: Event) => {
    const field = textField(event);
    if (field) this.#edited.add(field);
  };

  /** A field that was emptied or removed, as after sending its text, has nothing to lose. */
  exists(): boolean {
    return [...this.#edited].some(
      (field) =>
        field.isConnected && field.value.trim() && field.value !== this.#firstValues.get(field),
    );
  }
}
