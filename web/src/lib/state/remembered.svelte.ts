/** State that this browser keeps across reloads. Where it stores nothing, the state lasts a visit. */

export class Remembered<T> {
  #value: T;

  /** `lasting`: 'tab' for what must be gone with the tab. Typed text belongs in `Unsent`. */
  constructor(
    private readonly key: string,
    private readonly initial: T,
    private readonly lasting: 'device' | 'tab' = 'device',
  ) {
    this.#value = $state.raw(this.#read());
  }

  get value(): T {
    return this.#value;
  }

  /** Assign a new value: a change inside an object is not noticed. */
  set value(value: T) {
    this.#value = value;
    try {
      if (value === this.initial) this.#storage.removeItem(this.key);
      else this.#storage.setItem(this.key, JSON.stringify(value));
    } catch {
      // Storage is forbidden or full.
    }
  }

  /** Reads what another tab has stored. */
  refresh() {
    this.#value = this.#read();
  }

  forget() {
    this.value = this.initial;
  }

  get #storage(): Storage {
    return this.lasting === 'tab' ? sessionStorage : localStorage;
  }

  #read(): T {
    try {
      return (JSON.parse(this.#storage.getItem(this.key) ?? 'null') as T | null) ?? this.initial;
    } catch {
      return this.initial;
    }
  }
}
