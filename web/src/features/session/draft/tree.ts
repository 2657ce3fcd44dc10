/** Reads a draft's parts as a tree, and names them as server/session/log/resolution.py does. */
import { t } from '$texts/vi/draft-editor';
import type { EditedPart } from './editing';

type Parts = readonly EditedPart[];

const LABEL =
  /^((?:phần|chương|tiểu mục|mục|điều|khoản|điểm|phụ lục) (?:thứ |số )?|thứ |[([]|)((?:\w+\.)*)(\d+|(?:mười (?!là))?\p{L}+)(.*)$/iu;

/** `Điều 2.1)` is `Điều `, `2.`, `1` and `)`. A bullet has no numeral. */
export function piecesOf(label: EditedPart['label']) {
  const [, before = '', outer = '', numeral = '', after = ''] = LABEL.exec(label ?? '') ?? [];
  return { before, outer, numeral, after };
}

export const isFootnote = ({ label }: EditedPart): boolean => /^\[\S+\]$/.test(label ?? '');

/** A part and its descendants. */
export function subtree<Part extends EditedPart>(parts: readonly Part[], id: string): Part[] {
  const ids = new Set([id]);
  return parts.filter((part) => (part.id === id || ids.has(part.parent ?? '')) && ids.add(part.id));
}

/** Each part followed by its descendants. One whose parent is missing stays. */
export function inTreeOrder<Part extends EditedPart>(parts: readonly Part[]): Part[] {
  const from = (part: Part): Part[] => [
    part,
    ...parts.filter((one) => one.parent === part.id).flatMap(from),
  ];
  const roots = parts.filter((one) => !parts.some(({ id }) => id === one.parent));
  return [...new Set([...roots.flatMap(from), ...parts])];
}

/** A part, its descendants, and the footnotes that only they cite. */
export function branch(
  { title, parts, tasks }: { title: string; parts: Parts; tasks: readonly { text: string }[] },
  id: string,
): EditedPart[] {
  const own = subtree(parts, id);
  const rest = parts.filter((part) => !own.includes(part));
  const cite = (rows: { text: string }[], note: EditedPart) =>
    rows.some((row) => row.text.includes(note.label!));
  const notes = rest
    .filter(isFootnote)
    .filter((note) => cite(own, note) && !cite([{ text: title }, ...rest, ...tasks], note));
  return [...own, ...notes.flatMap((note) => subtree(parts, note.id))];
}

/** By id, how far each part is indented. Headings do not indent what is under them. */
export function indents(parts: Parts): Map<string, number> {
  const below = new Map<string, number>();
  return new Map(
    parts.map(({ id, kind, parent }) => {
      const own = below.get(parent ?? '') ?? 0;
      below.set(id, kind === 'section' ? own : Math.min(own + 1, 4));
      return [id, own];
    }),
  );
}

const ONES = ['', 'I', 'II', 'III', 'IV', 'V', 'VI', 'VII', 'VIII', 'IX'];
const TENS = ['', 'X', 'XX', 'XXX', 'XL', 'L', 'LX', 'LXX', 'LXXX', 'XC'];
export const roman = (n: number): string =>
  'C'.repeat(n / 100) + TENS[Math.floor(n / 10) % 10] + ONES[n % 10];

/** Gives the parts of a session before law 3 their counted labels, and their section as parent. */
export function labelled(parts: Parts): EditedPart[] {
  let [sections, points] = [0, 0];
  let parent: string | null = null;
  return parts.map((part) => {
    if (typeof part.label === 'string') return part;
    if (part.kind !== 'section') {
      return { ...part, parent, label: part.kind === 'point' ? `${++points}.` : '' };
    }
    [points, parent] = [0, part.id];
    return { ...part, label: `${roman(++sections)}.` };
  });
}

function nounOf(part: EditedPart, outer = '') {
  const { before, numeral } = piecesOf(part.label);
  if (/^điều/i.test(before)) return 'article';
  if (/^(?!thứ)\p{L}/iu.test(before)) return 'named';
  if (part.kind === 'section') return outer ? 'subdivision' : 'division';
  if (part.rows) return 'table';
  if (isFootnote(part)) return 'footnote';
  if (!numeral) return part.label ? 'bullet' : 'paragraph';
  if (outer === 'article' && /^\d+\W*$/.test(part.label!)) return 'clause';
  return ['point', 'item'].includes(outer) ? 'item' : 'point';
}

export const capitalised = (words: string): string =>
  words.charAt(0).toUpperCase() + words.slice(1);

interface Named {
  noun: string;
  name: string;
  above?: Named;
}

/** The sentence that introduces numbered points is not cited. */
const citedWith = ({ label }: EditedPart, parent?: Named) =>
  parent?.noun === 'paragraph' && /\d/.test(label!) ? parent.above : parent;

/** Each part's name in a sentence, such as `Điểm 2 phần I`. */
export function namesOf(parts: Parts): string[] {
  const known = new Map<string, Named>();
  const counted: Record<string, number> = {};
  return labelled(parts).map((part) => {
    const above = citedWith(part, known.get(part.parent ?? ''));
    const noun = nounOf(part, above?.noun);
    const { before, outer, numeral } = piecesOf(part.label);
    const key = `${part.parent ?? ''} ${noun}`;
    counted[key] = (counted[key] ?? 0) + 1;
    const number = outer + numeral || counted[key];
    const own =
      noun === 'article' || noun === 'named'
        ? capitalised(before.toLowerCase()) + number
        : t(`place.${noun}`, { number });
    const name = above ? `${own} ${above.name}` : own;
    known.set(part.id, { noun, name, above });
    return capitalised(name);
  });
}
