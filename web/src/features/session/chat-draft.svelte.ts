/** The chat message that somebody is writing. It outlasts the panel in which it is typed. */
import { Unsent } from '$lib/state/unsent.svelte';

class ChatDraft {
  constructor(private readonly unsent: Unsent<string>) {}

  get text(): string {
    return this.unsent.value;
  }

  set text(text: string) {
    this.unsent.value = text;
  }

  /** Frees the field for the next message at once; a refused message returns to it. */
  async send(say: (text: string) => Promise<boolean>) {
    const words = this.text.trim();
    if (!words) return;
    this.text = '';
    if (!(await say(words))) this.text = `${words} ${this.text}`.trim();
  }
}

const drafts = new WeakMap<object, ChatDraft>();

/** The same draft for as long as `screen` is open. */
export function chatDraft(screen: object, session: string): ChatDraft {
  const draft = drafts.get(screen) ?? new ChatDraft(new Unsent(`chat/${session}`, ''));
  drafts.set(screen, draft);
  return draft;
}
