/** Arranges a verdict's points in lines, and puts each finding under the line that it quotes. */
import type { Ground, Thread } from '$lib/api/types';

const isStatistic = ({ key }: Ground) =>
  key.startsWith('figures.') && key !== 'figures.undiscussed'; // that one is about a single vote

/** Keeps the verdict's order, which is worst first. */
export function splitPoints(points: readonly Ground[]) {
  return {
    events: points.filter((point) => !isStatistic(point)),
    statistics: points.filter(isStatistic),
  };
}

/** Identifies a line in either language. */
export const keyOf = (line: readonly Ground[]): string =>
  line.map(({ key, seq, english }) => `${key}/${seq}/${english}`).join();

export const sentencesOf = (line: readonly Ground[]): string =>
  line.map(({ sentence }) => sentence).join(' ');

/** Maps each line's key to its words. `points` are in Vietnamese, as the cell reads them. */
export function quotationsOf(points: readonly Ground[]): Map<string, string> {
  const { events, statistics } = splitPoints(points);
  const lines = [...events.map((point) => [point]), statistics].filter((line) => line.length);
  return new Map(lines.map((line) => [keyOf(line), sentencesOf(line)]));
}

/** A finding under its line does not repeat the quotation. */
export function placeThreads(threads: readonly Thread[], quotations: Map<string, string>) {
  const byLine = new Map<string, Thread[]>();
  const others: Thread[] = [];
  for (const thread of threads) {
    const { kind, text } = thread.dispatch;
    const quoted = [...quotations].find(([, words]) => text.startsWith(`${words}\n`));
    if (kind !== 'finding' || !quoted) {
      others.push(thread);
      continue;
    }
    const [key, words] = quoted;
    const dispatch = { ...thread.dispatch, text: text.slice(words.length).trim() };
    byLine.set(key, [...(byLine.get(key) ?? []), { ...thread, dispatch }]);
  }
  return { byLine, others };
}
