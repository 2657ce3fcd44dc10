/** Renumbers an edited draft in its author's style, as resolution_numbering.py does for amendments. */
import { t } from '$texts/vi/draft-editor';
import type { EditedPart, EditedText } from '$features/session/draft/editing';
import { capitalised, isFootnote, namesOf, piecesOf, roman } from '$features/session/draft/tree';

type Parts = readonly EditedPart[];
interface List {
  /** Those of `SYSTEMS` that have all its numerals, the likeliest first. */
  systems: string[][];
  items: EditedPart[];
}

const upTo = (length: number, write: (n: number) => string) =>
  Array.from({ length }, (_, at) => write(at + 1));
const alphabet = (letters: string) => [...letters, ...[...letters].map((one) => one + one)];
const UNITS = 'một hai ba bốn năm sáu bảy tám chín'.split(' ');
const WORDS = [...UNITS, 'mười', ...UNITS.map((unit) => `mười ${unit.replace('năm', 'lăm')}`)];
const SYSTEMS = [
  upTo(999, String),
  upTo(99, (n) => String(n).padStart(2, '0')),
  upTo(399, (n) => roman(n).toLowerCase()),
  alphabet('abcdđeghiklmnopqrstuvxy'),
  alphabet('abcdefghijklmnopqrstuvwxyz'),
  alphabet('abcdeghiklmnopqrstuvxy'),
  ['nhất', 'hai', 'ba', 'tư', ...WORDS.slice(4)],
  WORDS,
];

const numberIn = (system: string[], part: EditedPart) =>
  system.indexOf(piecesOf(part.label).numeral.toLowerCase()) + 1;
const systemsOf = (part: EditedPart, among = SYSTEMS) =>
  among.filter((one) => numberIn(one, part)).sort((a, b) => numberIn(a, part) - numberIn(b, part));
const isNumbered = (part: EditedPart) => !isFootnote(part) && systemsOf(part).length > 0;
export const areSiblings = (a: EditedPart, b: EditedPart): boolean =>
  (a.parent ?? null) === (b.parent ?? null);

function shapeOf({ label }: EditedPart) {
  const { before, outer, numeral } = piecesOf(label);
  return [before.toLowerCase(), outer.split('.').length, numeral === numeral.toLowerCase()].join();
}

const fits = (list: List, part: EditedPart) =>
  shapeOf(list.items[0]!) === shapeOf(part) && systemsOf(part, list.systems).length > 0;

function continues(list: List, part: EditedPart) {
  if (!fits(list, part)) return false;
  const last = list.items.at(-1)!;
  const follows = list.systems.some((one) => numberIn(one, part) === numberIn(one, last) + 1);
  const begins = numberIn(systemsOf(part)[0]!, part) === 1;
  const { before, outer } = piecesOf(part.label);
  if (areSiblings(last, part)) return follows || !begins;
  return !begins && !outer && (follows || before.length > 1);
}

/** By id, each numbered part's list. A list may run on under the next parent. */
function listsOf(parts: Parts): Map<string, List> {
  const lists = new Map<string, List>();
  for (const part of parts.filter(isNumbered)) {
    const open = [...new Set(lists.values())].reverse().filter((one) => continues(one, part));
    const list = open.find((one) => areSiblings(one.items.at(-1)!, part)) ??
      open[0] ?? { systems: SYSTEMS, items: [] };
    list.systems = systemsOf(part, list.systems);
    list.items.push(part);
    lists.set(part.id, list);
  }
  return lists;
}

/** The items that each list has after the edit. A newcomer joins its nearest sibling's list. */
function regrouped(before: Parts, after: Parts): Map<List, EditedPart[]> {
  const old = listsOf(before);
  const numbered = after.filter(isNumbered);
  const lists = new Map<EditedPart, List>();
  for (const part of numbered) {
    const list = old.get(part.id);
    const was = list?.items.find((one) => one.id === part.id);
    const stays = was && (areSiblings(was, part) || /^điều/i.test(part.label!));
    if (stays && fits(list!, part) && was.kind === part.kind) lists.set(part, list!);
  }
  const groups = new Map<List, EditedPart[]>();
  numbered.forEach((part, at) => {
    const near = [part, ...numbered.slice(0, at).reverse(), ...numbered.slice(at)];
    const list = near
      .filter((one) => areSiblings(one, part))
      .map((one) => lists.get(one))
      .find((one) => one && fits(one, part)) ?? {
      systems: systemsOf(part),
      items: [{ ...part, id: '' }],
    };
    lists.set(part, list);
    groups.set(list, [...(groups.get(list) ?? []), part]);
  });
  return groups;
}

/** The numerals of a list's present items. The author's gaps stay between the old ones. */
function numeralsOf({ systems, items }: List, now: Parts): [string, string][] {
  if (items.map(({ id }) => id).join() === now.map(({ id }) => id).join()) {
    return items.map(({ id, label }) => [id, piecesOf(label).numeral]);
  }
  const system = systems[0]!;
  const skipped = items.flatMap((item, at) =>
    now.some(({ id }) => id === item.id) ? [numberIn(system, item) - at - 1] : [],
  );
  let gap = 0;
  return now.map(({ id }, at) => {
    if (items.some((item) => item.id === id)) gap = Math.max(gap, skipped.shift()!);
    return [id, system[at + gap] ?? String(at + gap + 1)];
  });
}

function inCaseOf(model: string, numeral: string) {
  if (model === model.toLowerCase()) return numeral;
  return model === model.toUpperCase() ? numeral.toUpperCase() : capitalised(numeral);
}

function prefixOf(parts: Parts, id: EditedPart['parent']) {
  const { outer, numeral } = piecesOf(parts.find((one) => one.id === id)?.label);
  return `${outer}${numeral}.`;
}

/** `after` with new numbers in the lists that differ from `before`; `2.1` follows its parent. */
export function renumbered(before: Parts, after: Parts): EditedPart[] {
  const numerals = new Map([...regrouped(before, after)].flatMap((group) => numeralsOf(...group)));
  const done: EditedPart[] = [];
  for (const part of after) {
    const own = piecesOf(part.label);
    const tied = own.outer && own.outer === prefixOf(before, part.parent);
    const outer = tied ? prefixOf(done, part.parent).replace(/^\.$/, '') : own.outer;
    const numeral = inCaseOf(own.numeral, numerals.get(part.id) ?? own.numeral);
    done.push(numeral ? { ...part, label: own.before + outer + numeral + own.after } : part);
  }
  return done;
}

const CITATION =
  /(?:^|[\s(])(?:điểm|khoản|điều|mục|phần|chương|ý) (?:thứ )?([\p{L}\d]+(?:\.\d+)*)/giu;

/** The numerals that the words cite, such as the 3 of `điểm 3`. */
const citedIn = (words: string) => [...words.matchAll(CITATION)].map((match) => `${match[1]}.`);

/**
 * Sentences on the numbers that a row still cites although their parts were renumbered or removed.
 * It only compares numerals; the server follows references from version to version.
 */
export function citationNotes(id: string, before: EditedText, after: EditedText): string[] {
  const cited = ({ parts, tasks }: EditedText) =>
    citedIn([...parts, ...tasks].find((row) => row.id === id)?.text ?? '');
  const numerals = cited(after).filter((numeral, at) => cited(before)[at] === numeral);
  if (!numerals.length) return [];
  const [olds, names] = [namesOf(before.parts), namesOf(after.parts)];
  return before.parts.flatMap((part, at) => {
    const place = after.parts.findIndex((one) => one.id === part.id);
    const [old, now] = [olds[at]!, names[place]];
    const same = after.parts[place]?.label === part.label;
    if (same || isFootnote(part) || !numerals.includes(prefixOf(before.parts, part.id))) return [];
    return now ? t('citesMoved', { old, now }) : t('citesRemoved', { old });
  });
}
