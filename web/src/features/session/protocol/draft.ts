/** A draft resolution as the view carries it, and the check that a ballot is about the text shown. */
import type { components } from '$lib/api/schema';
import type { Motion, SessionView } from '$lib/api/types';
import { sha256, statementHash } from '$lib/api/canonical';
import type { EditedTask } from '../draft/editing';

type S = components['schemas'];
export type Draft = S['DraftShown'];
export type DraftVersion = S['DraftVersionShown'];
export type VersionText = Pick<Draft, 'title' | 'title_runs' | 'parts' | 'tasks'> & {
  tree?: boolean;
};
export type Amendment = S['AmendmentShown'];
export type Run = S['WordRun'];

export const draftOf = (view: SessionView | null, item: string | null | undefined) =>
  view?.drafts?.find((draft) => draft.id === item);

/** What is drawn of a row. One without changes comes without runs. */
export const runsOf = ({ text, runs }: { text: string; runs?: readonly Run[] }): readonly Run[] =>
  runs?.length ? runs : [{ kind: 'kept', text }];

const stands = ({ change }: { change: string }) => change !== 'deleted';

/** A task with the fields that the log has. */
export const loggedTask = ({ id, person, text, due, part, unsettled }: EditedTask) => ({
  id,
  person,
  text,
  due,
  ...(part ? { part } : {}),
  ...(unsettled ? { unsettled } : {}),
});

/** The text itself, with the fields that its hash covers. */
export const textOf = ({ title, parts, tasks, tree }: VersionText) => ({
  title,
  parts: parts.filter(stands).map(({ id, kind, text, parent, label, rows }) => ({
    id,
    kind,
    text,
    ...(tree && { label }),
    ...(parent ? { parent } : {}),
    ...(rows && { rows }),
  })),
  tasks: tasks.filter(stands).map(loggedTask),
});

/** The words that are not struck out. */
const read = (runs: readonly Run[]) =>
  runs.map((run) => (run.kind === 'deleted' ? '' : run.text)).join('');

const wordsOf = (text: string) => text.match(/[^\s|]+/g)?.join(' ');

/** Whether the motion quotes the amendment as it is drawn. */
function quotes(motion: Motion, { runs, rows }: Amendment) {
  const cells = rows?.flat().map((cell) => cell.text);
  return (
    motion.text.endsWith(read(runs)) && (!cells || wordsOf(cells.join(' ')) === wordsOf(read(runs)))
  );
}

/**
 * Whether the words that this device draws are those that a ballot on `motion` signs: the motion's
 * hash covers the version's hash, that covers the text, and the marked changes spell the same text.
 */
export async function showsVotedText(view: SessionView, motion: Motion): Promise<boolean> {
  const [asked, draft] = [motion.draft, draftOf(view, motion.item_id)];
  if (!asked || draft?.version !== asked.version) return false;
  const amendment = draft.amendments.find((one) => one.id === asked.amendment);
  const rows = [...draft.parts, ...draft.tasks];
  return (
    (await sha256(new TextEncoder().encode(`${motion.text}\n${asked.hash}`))) === motion.hash &&
    (await statementHash(textOf(draft))) === asked.hash &&
    read(runsOf({ text: draft.title, runs: draft.title_runs })) === draft.title &&
    rows.every((row) => read(runsOf(row)) === (stands(row) ? row.text : '')) &&
    (!asked.amendment || (!!amendment && quotes(motion, amendment)))
  );
}
