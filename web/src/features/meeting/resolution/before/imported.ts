/** What the import of a draft resolution asks the secretary to check. */
import type { components } from '$lib/api/schema';
import type { EditedText } from '$features/session/draft/editing';

type Imported = components['schemas']['ImportedDraft'];
export type Question = Imported['questions'][number] & { chosen?: number };

/** Where the text in the editor came from. */
export interface Origin {
  notes?: string[];
  leftOut?: string[];
  questions?: Question[];
  doubts?: Imported['doubts'];
  /** The id of an unfinished draft, whose parts keep their ids and their comments. */
  continues?: string;
}

export type Start = Origin & { text: EditedText };

export const rowIds = ({ parts, tasks }: EditedText) => [...parts, ...tasks].map((row) => row.id);

/** The origin of `shown`, which is the started text with other ids. */
export function originOf({ text, ...origin }: Start, shown: EditedText): Origin {
  const [before, after] = [rowIds(text), rowIds(shown)];
  const renamed = <T>(byId: Record<string, T> = {}) =>
    Object.fromEntries(
      Object.entries(byId).map(([id, value]) => [after[before.indexOf(id)] ?? id, value]),
    );
  const questions = origin.questions?.map((question) => ({
    ...question,
    options: question.options.map((option) => ({ ...option, values: renamed(option.values) })),
  }));
  return { ...origin, questions, doubts: renamed(origin.doubts) };
}

/** The text with the assignees or the deadlines of one column. */
export function answered(text: EditedText, question: Question, option: number): EditedText {
  const { values } = question.options[option]!;
  const tasks = text.tasks.map((task) =>
    task.id in values ? { ...task, [question.field]: values[task.id]?.value ?? null } : task,
  );
  return { ...text, tasks };
}
