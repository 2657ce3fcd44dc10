/** A paper's blocks as they are drawn: lists, heading levels and the words that a search found. */
import type { Doubt, TextBlock } from './paper';

interface Group {
  kind: 'list' | 'aside' | 'footnotes' | 'single' | 'picture';
  /** The blocks' indexes; of a picture, its page. */
  members: number[];
}

/** Neighbouring items are one list. A page without text stands where it belongs. */
export function groupsOf(blocks: TextBlock[], unread: number[]): Group[] {
  const groups: Group[] = [];
  const pictures = [...unread];
  const picturesBefore = (page: number) => {
    while (pictures[0]! < page) groups.push({ kind: 'picture', members: [pictures.shift()!] });
  };
  blocks.forEach((block, index) => {
    picturesBefore(block.page);
    const apart = block.footnote ? 'footnotes' : block.aside && 'aside';
    const kind = apart || (block.kind === 'item' ? 'list' : 'single');
    const last = groups.at(-1);
    if (kind !== 'single' && last?.kind === kind) last.members.push(index);
    else groups.push({ kind, members: [index] });
  });
  picturesBefore(Infinity);
  return groups;
}

/** The depth of each heading from 1, without the gaps that confuse a screen reader's outline. */
export function headingDepths(blocks: TextBlock[]): number[] {
  const open: number[] = [];
  return blocks.map(({ kind, level }) => {
    if (kind !== 'heading') return 0;
    while (open.length && open.at(-1)! >= level) open.pop();
    return open.push(level);
  });
}

/** Small letters without marks, as long as the text itself, so that positions carry over. */
const folded = (text: string): string =>
  text.replace(/[^ -@[-~]/g, (char) => char.toLowerCase().normalize('NFKD')[0]!).replace(/đ/g, 'd');

/** Small letters, with one place for the tone mark: people write both hoà and hòa, thuỷ and thủy. */
const spelled = (text: string): string =>
  text.toLowerCase().replace(/o[àáảãạèéẻẽẹ]|u[ỳýỷỹỵ]/g, (pair) => {
    const [first, second, tone] = pair.normalize('NFD');
    return `${first}${tone}${second}`.normalize('NFC');
  });

/** Where `query` stands in `text`. Without tone marks it finds the words with any. */
export function rangesOf(text: string, query: string): [number, number][] {
  const asked = spelled(query.normalize('NFC').trim().replace(/\s+/g, ' '));
  if (asked.length < 2) return [];
  const within = folded(asked) === asked ? folded(text) : spelled(text);
  const ranges: [number, number][] = [];
  for (let at = within.indexOf(asked); at >= 0; at = within.indexOf(asked, at + asked.length))
    ranges.push([at, at + asked.length]);
  return ranges;
}

/** How often `query` is marked in the blocks. */
export const countFound = (blocks: TextBlock[], query: string): number =>
  blocks
    .flatMap(({ runs, rows }) => [
      runs.map((run) => run.text).join(''),
      ...rows.flat().map((cell) => cell.text),
    ])
    .reduce((sum, text) => sum + rangesOf(text, query).length, 0);

interface Piece {
  text: string;
  bold: boolean;
  found: boolean;
  /** A found phrase begins with it. */
  first: boolean;
}

/** The runs, cut where a found phrase begins and ends. */
export function piecesOf(runs: { text: string; bold: boolean }[], query: string): Piece[] {
  const ranges = rangesOf(runs.map((run) => run.text).join(''), query);
  let start = 0;
  return runs.flatMap(({ text, bold }) => {
    const [from, to] = [start, (start += text.length)];
    const cuts = [from, ...ranges.flat().filter((at) => from < at && at < to), to];
    return cuts.slice(1).map((end, i) => ({
      text: text.slice(cuts[i]! - from, end - from),
      bold,
      found: ranges.some(([a, b]) => a < end && end <= b),
      first: ranges.some(([a]) => a === cuts[i]),
    }));
  });
}

/** The part of a page that shows a box with a margin, in shares of the page; else all of it. */
export function cropOf(box: Doubt['box']) {
  const [x0, y0, x1, y1] = box ?? [0, 0, 1, 1];
  const [left, top] = [Math.max(0, x0 - 0.015), Math.max(0, y0 - 0.006)];
  return {
    left,
    top,
    width: Math.min(1, x1 + 0.015) - left,
    height: Math.min(1, y1 + 0.006) - top,
  };
}
