/** Finds assignments in the points of a draft, which are tracked only once they are tasks. */
import { taskOf } from '$features/recordings/transcription/task';
import { MOST, type EditedPart, type EditedTask } from '$features/session/draft/editing';
import { spoken } from '$texts/vi/spoken';

export type Assignment = Omit<EditedTask, 'id'>;

const ASSIGNS = new RegExp(spoken.assigns, 'gi');

const wordsOf = (text: string) =>
  ` ${text.normalize('NFC').toLowerCase()} `
    .replace(ASSIGNS, ' ')
    .replace(/[^\p{L}\d/]+/gu, ' ')
    .replace(new RegExp(spoken.deadline), ' ')
    .split(' ');

/** The share of the shorter text's words that the other has too, apart from who and when. */
function overlap(one: string, other: string, name: string): number {
  const ignored = wordsOf(name);
  const workOf = (text: string) => [...new Set(wordsOf(text))].filter((w) => !ignored.includes(w));
  const [a, b] = [workOf(one), workOf(other)];
  return a.filter((word) => b.includes(word)).length / (Math.min(a.length, b.length) || 1);
}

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
  const name = people.find(({ id }) => id === person)?.name ?? '';
  const tracked = tasks.some((task) => {
    if (task.text === text) return true;
    if (task.person !== person || (due && task.due !== due)) return false;
    // With the same deadline as well, looser wording is enough.
    return overlap(task.text, text, name) >= (due ? 2 / 3 : 1);
  });
  return tracked ? undefined : { text, person: person || null, due: due || null };
}
