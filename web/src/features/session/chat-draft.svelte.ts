/** The chat message that somebody is writing. It outlasts the panel in which it is typed. */

class ChatDraft {
  text = $state('');

  /** Frees the field for the next message at once; a refused message returns to it. */
  async send(say: (text: string) => Promise<boolean>) {
    const words = this.text.trim();
    if (!words) return;
    this.text = '';
    if (!(await say(words))) this.text = `${words} ${this.text}`.trim();
  }
}

const drafts = new WeakMap<object, ChatDraft>();

/** The same draft for as long as `session` is open. */
export function chatDraft(session: object): ChatDraft {
  const draft = drafts.get(session) ?? new ChatDraft();
  drafts.set(session, draft);
  return draft;
}
