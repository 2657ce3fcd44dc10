/** What chair or session secretary has typed into a draft and not saved. It outlasts a reload. */
import { Unsent } from '$lib/state/unsent.svelte';
import { draftOf, textOf, type Amendment } from '$features/session/protocol/draft';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import type { EditedTask, EditedText } from '$features/session/draft/editing';

export interface Read {
  /** 0 while the item has no draft. */
  version: number;
  text: EditedText;
}

interface Unsaved {
  item: string;
  /** The version that the typing changes. */
  read: Read;
  typed: EditedText;
  askedBy: string;
  /** The amendment that this wording takes in. */
  amendment: string | null;
}

const bySession = new WeakMap<LiveSession, Unsent<Unsaved | null>>();

export function unsavedOf(live: LiveSession): Unsent<Unsaved | null> {
  const key = `draft/${live.session}`;
  const kept = bySession.get(live) ?? new Unsent<Unsaved | null>(key, null);
  bySession.set(live, kept);
  return kept;
}

export function readOf(view: LiveSession['view'], item: string): Read {
  const draft = draftOf(view, item);
  return draft
    ? { version: draft.version, text: textOf(draft) }
    : {
        version: 0,
        text: { title: '', parts: [{ id: 'p1', kind: 'point', text: '' }], tasks: [] },
      };
}

/** Opens the editor on the stage, unless it is open. With an amendment, its words are filled in. */
export function beginEditing(
  live: LiveSession,
  item: string,
  amendment?: Amendment,
  newTasks: EditedTask[] = [],
) {
  const read = readOf(live.view, item);
  const parts = read.text.parts.map((part) =>
    part.id === amendment?.part ? { ...part, text: amendment.text, rows: amendment.rows } : part,
  );
  unsavedOf(live).value ??= {
    item,
    read,
    typed: { ...read.text, parts, tasks: [...read.text.tasks, ...newTasks] },
    askedBy: amendment?.person ?? '',
    amendment: amendment?.id ?? null,
  };
}
