/** Splits a copied agenda's text around the months that were changed. */
import type { SessionDetail } from '$lib/api/types';
import type { DraftItem } from '$features/session/agenda';

export interface Piece {
  text: string;
  /** What the earlier session had here, if this is a changed month. */
  was?: string;
}

/** A text that was edited since it was stored has no marks. */
export function markedPieces(
  line: DraftItem,
  field: 'title' | 'motion',
  stored: SessionDetail | null,
): Piece[] {
  const unedited = stored?.items.find((item) => item.id === line.id)?.[field] === line[field];
  const letters = Array.from(line[field]);
  const pieces: Piece[] = [];
  let at = 0;
  for (const change of unedited ? (stored.month_changes ?? []) : []) {
    if (change.item_id !== line.id || change.field !== field) continue;
    const { start, text, was } = change;
    pieces.push({ text: letters.slice(at, start).join('') }, { text, was });
    at = start + text.length;
  }
  return [...pieces, { text: letters.slice(at).join('') }];
}

/** The earlier title that `title` repeats with another month, if there is one. */
export function earlierTitle(title: string, earlier: string[]): string | undefined {
  const words = (text: string) => text.replace(/tháng \d+(\D{1,6}\d{4})?/gi, '');
  return earlier.includes(title) ? undefined : earlier.find((one) => words(one) === words(title));
}
