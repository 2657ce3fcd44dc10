/** A draft resolution while it is edited: its shape, its labels and pure editing functions. */
import { t } from '$texts/vi/draft-editor';

export type PartKind = 'section' | 'paragraph' | 'point';
export interface EditedPart {
  id: string;
  kind: PartKind;
  text: string;
}
export interface EditedTask {
  id: string;
  person: string | null;
  text: string;
  due: string | null;
}
export interface EditedText {
  title: string;
  parts: EditedPart[];
  tasks: EditedTask[];
}

/** Characters, as in server/session/log/resolution.py. */
export const MOST = { title: 300, part: 4000, task: 1000 };

/** Random, so that two editors never give the same one, nor one that a comment still names. */
export const newId = (): string =>
  `n${[...crypto.getRandomValues(new Uint8Array(5))].map((n) => (n % 36).toString(36)).join('')}`;

const ONES = ['', 'I', 'II', 'III', 'IV', 'V', 'VI', 'VII', 'VIII', 'IX'];
const TENS = ['', 'X', 'XX', 'XXX', 'XL', 'L', 'LX', 'LXX', 'LXXX', 'XC'];
const roman = (n: number) => 'C'.repeat(n / 100) + TENS[Math.floor(n / 10) % 10] + ONES[n % 10];

/** Each part's label as the server will compute it, and its name in a sentence. */
export function numbered(parts: readonly Pick<EditedPart, 'kind'>[]) {
  let [sections, points, paragraphs] = [0, 0, 0];
  return parts.map(({ kind }) => {
    if (kind === 'paragraph') return { label: '', name: t('paragraph', { number: ++paragraphs }) };
    if (kind === 'section') {
      points = 0;
      const label = roman(++sections);
      return { label: `${label}.`, name: t('section', { label }) };
    }
    const label = ++points;
    const name = t(sections ? 'pointIn' : 'point', { label, section: roman(sections) });
    return { label: `${label}.`, name };
  });
}

/** The part at `at` divided where the cursor stands. The half with words keeps the id. */
export function split(parts: readonly EditedPart[], at: number, cursor: number): EditedPart[] {
  const part = parts[at]!;
  const [head, tail] = [part.text.slice(0, cursor).trimEnd(), part.text.slice(cursor).trimStart()];
  const added = { id: newId(), kind: part.kind === 'section' ? 'point' : part.kind } as const;
  const halves =
    head || !tail
      ? [
          { ...part, text: head },
          { ...added, text: tail },
        ]
      : [{ ...added, kind: part.kind, text: '' }, part];
  return [...parts.slice(0, at), ...halves, ...parts.slice(at + 1)];
}

/** The text to send: lines that were left empty are no part of it. */
export const filled = ({ title, parts, tasks }: EditedText): EditedText => ({
  title: title.trim(),
  parts: parts.filter((part) => part.text.trim()).map(({ id, kind, text }) => ({ id, kind, text })),
  tasks: tasks
    .filter((task) => task.text.trim() || task.person || task.due)
    .map(({ id, person, text, due }) => ({ id, person, text, due })),
});
