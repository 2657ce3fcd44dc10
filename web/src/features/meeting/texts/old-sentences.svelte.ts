/** The sentences of last month's text that nobody has touched. They are marked, and never saved. */
import { SvelteSet } from 'svelte/reactivity';
import type { EditedPart } from '$features/session/draft/editing';

export interface Piece {
  text: string;
  old: boolean;
}

const SENTENCE = /\S.*?(?:[.!?…](?=\s)|$)/gm;

/** A table counts as one sentence. */
function sentencesOf({ text, rows }: EditedPart): string[] {
  return rows ? [text] : (text.match(SENTENCE) ?? []);
}

export class OldSentences {
  /** Whether one was touched, which is a change although the words are the same. */
  touched = $state(false);
  readonly #untouched: SvelteSet<string>;

  /** What `saved` repeats of `earlier` was kept before. */
  constructor(earlier: readonly EditedPart[], saved: readonly EditedPart[]) {
    const isSaved = (sentence: string) => saved.some(({ text }) => text.includes(sentence));
    this.#untouched = new SvelteSet(earlier.flatMap(sentencesOf).filter((one) => !isSaved(one)));
  }

  /** Splits a text around its old sentences. Each begins and ends between words. */
  pieces(text: string): Piece[] {
    const longestFirst = [...this.#untouched].sort((a, b) => b.length - a.length);
    const pieces: Piece[] = [];
    let rest = text;
    while (rest) {
      const old = longestFirst.find((one) => rest.startsWith(one) && !rest[one.length]?.trim());
      const words = old ?? /^(\s+|\S+)/.exec(rest)![0];
      pieces.push({ text: words, old: old !== undefined });
      rest = rest.slice(words.length);
    }
    return pieces;
  }

  /** Keeps the sentence in which, or at whose end, the caret stands. */
  touch(text: string, caret: number) {
    let end = 0;
    for (const piece of this.pieces(text)) {
      end += piece.text.length;
      if (caret > end) continue;
      if (caret > 0 && this.#untouched.delete(piece.text)) this.touched = true;
      return;
    }
  }

  /** Keeps every sentence of these parts. */
  keep(parts: readonly EditedPart[]) {
    for (const sentence of parts.flatMap(sentencesOf)) {
      if (this.#untouched.delete(sentence)) this.touched = true;
    }
  }

  isOldTable(part: EditedPart): boolean {
    return !!part.rows && this.#untouched.has(part.text);
  }

  count(parts: readonly EditedPart[]): number {
    const ofWords = parts.flatMap((part) => (part.rows ? [] : this.pieces(part.text)));
    const tables = parts.filter((part) => this.isOldTable(part));
    return ofWords.filter(({ old }) => old).length + tables.length;
  }

  /** Takes the old sentences out. A part that has no others is left empty. */
  without(parts: readonly EditedPart[]): EditedPart[] {
    return parts.map((part) => {
      if (part.rows) return this.isOldTable(part) ? { ...part, rows: null, text: '' } : part;
      const kept = this.pieces(part.text).filter(({ old }) => !old);
      const words = kept.map(({ text }) => text).join('');
      return { ...part, text: words.replace(/ {2,}/g, ' ').trim() };
    });
  }
}
