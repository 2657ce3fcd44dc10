/** Groups turns at the floor and their notes by agenda item. */
import type { Note, SessionView } from '$lib/api/types';

interface Turn {
  key: string;
  person: string;
  began: string;
  ended: string | null;
  notes: Note[];
}

interface Section {
  turns: Turn[];
  /** Notes on the item that belong to no turn. */
  notes: Note[];
}

/**
 * Of one item, or of the session as a whole. A note belongs to the last turn of its person that
 * began before it was written.
 */
export function sectionOf(view: SessionView, item: string | null): Section {
  const turns: Turn[] = (view.contributions ?? [])
    .filter((turn) => turn.item_id === item)
    .map((turn) => ({
      key: `${turn.person}-${turn.began_at}`,
      person: turn.person,
      began: turn.began_at,
      ended: turn.ended_at,
      notes: [],
    }));
  const notes: Note[] = [];
  for (const note of view.notes.filter((one) => one.item_id === item)) {
    const turn = turns.findLast(
      (one) => one.person === note.person && Date.parse(one.began) <= Date.parse(note.at),
    );
    (turn?.notes ?? notes).push(note);
  }
  return { turns, notes };
}
