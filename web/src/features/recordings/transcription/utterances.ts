/** Merges, groups and formats captions and utterances. */
import type { CaptionLine, SessionWords, SpokenLine } from './types';

const KEPT = 200;

/** A caption keeps its place, and only grows. */
export function mergeCaptions(shown: CaptionLine[], news: CaptionLine[]): CaptionLine[] {
  return [...new Map([...shown, ...news].map((line) => [line.id, line])).values()].slice(-KEPT);
}

/** In the order of the agenda; what was said outside of it comes first. */
export function byItem(words: SessionWords, lines: SpokenLine[]) {
  return [null, ...Object.keys(words.items)]
    .map((item) => ({ item, lines: lines.filter((line) => line.item === item) }))
    .filter((part) => part.lines.length);
}

/** The text in pieces, of which every second one is doubtful. */
export function splitDoubtful(line: SpokenLine): string[] {
  const pieces = [''];
  line.text.split(' ').forEach((syllable, n) => {
    if (n) pieces[pieces.length - 1] += ' ';
    if (line.doubtful.includes(n)) pieces.push(syllable, '');
    else pieces[pieces.length - 1] += syllable;
  });
  return pieces;
}

/** As it stands in the minutes. */
export const asSentence = (text: string) => (/[.!?…]$/.test(text) ? text : `${text}.`);
