/** Sets of time spans, in milliseconds on the server's clock. Pure. */

export interface Span {
  start: number;
  end: number;
}

/** A reconnect may let a moment of sound through. Spans this close together are one drop. */
export const SAME_DROP_MS = 5000;

export const total = (spans: Span[]) => spans.reduce((sum, one) => sum + one.end - one.start, 0);

export const overlap = (a: Span, b: Span) => a.start < b.end && b.start < a.end;

/** Sorted and disjoint. Spans that are at most `within` apart become one. */
export function merge(spans: Span[], within = 0): Span[] {
  const merged: Span[] = [];
  for (const { start, end } of [...spans].sort((a, b) => a.start - b.start)) {
    const last = merged[merged.length - 1];
    if (last && start - last.end <= within) last.end = Math.max(last.end, end);
    else merged.push({ start, end });
  }
  return merged;
}

export function subtract(spans: Span[], removed: Span[]): Span[] {
  let rest = merge(spans);
  for (const hole of removed) {
    rest = rest
      .flatMap(({ start, end }) => [
        { start, end: Math.min(end, hole.start) },
        { start: Math.max(start, hole.end), end },
      ])
      .filter(({ start, end }) => start < end);
  }
  return rest;
}

export const intersect = (a: Span[], b: Span[]) => subtract(a, subtract(a, b));
