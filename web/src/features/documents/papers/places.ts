/** Places in a paper's text: how a block is named in the log, found again, and stepped through. */
import type { Place, TextBlock } from './paper';

const MARKED_LETTERS = 30;

const textOf = (block: TextBlock): string =>
  block.kind === 'table'
    ? block.rows.flatMap((row) => row.map((cell) => cell.text)).join(' ')
    : block.runs.map((run) => run.text).join('');

/** The log's `mark`: FNV-1a of the first letters and digits, folded to 16 bits. */
function markOf(block: TextBlock): string {
  const letters = textOf(block)
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');
  let hash = 0x811c9dc5;
  for (const letter of letters.slice(0, MARKED_LETTERS))
    hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
  return (((hash >>> 16) ^ hash) & 0xffff).toString(16).padStart(4, '0');
}

export const blockPlace = (blocks: TextBlock[], block: number): Place => ({
  page: blocks[block]!.page,
  block,
  mark: markOf(blocks[block]!),
});

export const pagePlace = (page: number): Place => ({ page, block: null, mark: '' });

export const samePlace = (a: Place, b: Place): boolean =>
  a.page === b.page && a.block === b.block && a.mark === b.mark;

/** The block that the place names, also in a text that was extracted anew; else null. */
export function markedBlock(blocks: TextBlock[], { page, block, mark }: Place): number | null {
  if (block === null || !mark) return null;
  const fits = (one?: TextBlock, within = 0) =>
    !!one && Math.abs(one.page - page) <= within && markOf(one) === mark;
  if (fits(blocks[block])) return block;
  const found = [0, 1].map((within) => blocks.findIndex((one) => fits(one, within)));
  return found.find((index) => index >= 0) ?? null;
}

/** The first block that begins on the page, or else the one that runs into it. */
export function firstBlockOf(blocks: TextBlock[], page: number): number {
  const next = blocks.findIndex((one) => one.page >= page);
  if (blocks[next]?.page === page) return next;
  return Math.max(0, (next < 0 ? blocks.length : next) - 1);
}

/** The next or previous block of the body, or a page without text on the way; null at the end. */
export function stepFrom(
  blocks: TextBlock[],
  unread: number[],
  place: Place,
  by: 1 | -1,
): Place | null {
  const marked = markedBlock(blocks, place);
  const ahead = (one: TextBlock, index: number) =>
    marked === null
      ? by > 0
        ? one.page >= place.page
        : one.page < place.page
      : (index - marked) * by > 0;
  const wanted = (one: TextBlock, index: number) => !one.aside && ahead(one, index);
  const block = by > 0 ? blocks.findIndex(wanted) : blocks.findLastIndex(wanted);
  const pictures = unread.filter((page) => (page - place.page) * by > 0);
  const picture = by > 0 ? pictures[0] : pictures.at(-1);
  if (picture && (block < 0 || (blocks[block]!.page - picture) * by > 0)) return pagePlace(picture);
  return block < 0 ? null : blockPlace(blocks, block);
}
