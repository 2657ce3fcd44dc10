/** Chooses the transcript's lines for a moment of playback. */

interface Line {
  name: string;
  from_ms: number;
  to_ms: number;
}

/** A line stays this long after its last word. */
const LINGER_MS = 1500;
const MAX_LINES = 2;

/** Returns what each speaker is saying, so that an interjection does not hide a speech. */
export function captionsAt<L extends Line>(lines: readonly L[], ms: number): L[] {
  const recentLines = lines.filter(({ from_ms, to_ms }) => from_ms <= ms && ms < to_ms + LINGER_MS);
  const latestBySpeaker = new Map(recentLines.map((line) => [line.name, line]));
  const longestLasting = [...latestBySpeaker.values()].sort((a, b) => b.to_ms - a.to_ms);
  return longestLasting.slice(0, MAX_LINES).sort((a, b) => a.from_ms - b.from_ms);
}
