/** The outcome of a verdict, and what speaks against accepting the dossier. */
import type { Verdict } from '$lib/api/types';

export interface Line {
  level: string;
  sentence: string;
}

export const linesOf = (verdict: Verdict | null): Line[] =>
  (verdict?.checks ?? []).map((check) => ({
    level: String(check.level ?? (check.ok ? 'ok' : 'broken')),
    sentence: String(check.sentence ?? ''),
  }));

const WEIGHT: Record<string, number> = { broken: 3, unchecked: 2, ok: 0 };

/** The panel shows some seven lines of twenty: what is wrong must be among them. */
export const worstFirst = (lines: Line[]): Line[] =>
  [...lines].sort((a, b) => (WEIGHT[b.level] ?? 1) - (WEIGHT[a.level] ?? 1));

export type Outcome = 'broken' | 'erased' | 'unchecked' | 'unsigned' | 'noted' | 'intact';

export function outcomeOf(verdict: Verdict): Outcome {
  if (linesOf(verdict).some((line) => line.level === 'broken')) return 'broken';
  if (verdict.erased) return 'erased';
  if (!verdict.intact) return 'unchecked';
  if (verdict.unsigned) return 'unsigned';
  return verdict.notes ? 'noted' : 'intact';
}

/** Why nobody should accept it unawares; null when nothing is wrong. */
export function doubtOf(verdict: Verdict | null) {
  for (const word of ['broken', 'unchecked'] as const) {
    const wrong = linesOf(verdict).filter((line) => line.level === word);
    if (wrong.length) return { word, sentences: wrong.map((line) => line.sentence) };
  }
  return null;
}
