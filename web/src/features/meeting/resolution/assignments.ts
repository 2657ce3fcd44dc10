/** Finds assignments in the points of a draft, which are tracked only once they are tasks. */
import { taskOf } from '$features/recordings/transcription/task';
import { MOST, type EditedPart, type EditedTask } from '$features/session/draft/editing';
import { spoken } from '$texts/vi/spoken';

export type Assignment = Omit<EditedTask, 'id'>;

const ASSIGNS = new RegExp(spoken.assigns, 'gi');

/** The task that a part gives, unless `tasks` has it. An unclear person or date stays empty. */
export function untrackedTask(
  part: Pick<EditedPart, 'text' | 'rows'>,
  tasks: readonly Assignment[],
  people: readonly { id: string; name: string }[],
  now: number,
): Assignment | undefined {
  const text = part.text.normalize('NFC').trim().slice(0, MOST.task);
  if (part.rows || [...text.matchAll(ASSIGNS)].every(([, excluded]) => excluded)) return undefined;
  const { person, due } = taskOf({ text, person: null, from_ms: now }, [...people]);
  const tracked = tasks.some(
    (task) => task.text === text || (task.person === person && (!due || task.due === due)),
  );
  return tracked ? undefined : { text, person: person || null, due: due || null };
}
