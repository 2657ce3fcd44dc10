/** Follows the officer's playback through the script's lines. */
import type { DemoLine } from '$lib/api/types';
import { openPlayers } from '$features/recordings/playback/open-players';

/** Playback starts this long before a line. */
export const LEAD_MS = 500;
/** A visitor may have taken long to press; a longer silence than this is skipped. */
const LONGEST_PAUSE_MS = 3500;
/** The skip happens this long after a line's end, unless the visitor has moved past that. */
const SKIP_FROM_MS = 1000;
const SKIP_UNTIL_MS = 2000;
/** The count and the outcome are read out within this time after the vote has ended. */
const RESULT_MS = 6000;

/** What is playing: null while nothing is, and once the result has been read out. */
export function playbackPart(lines: DemoLine[]): 'debate' | 'vote' | null {
  const [player] = openPlayers;
  const vote = player?.recording.marks.find(({ kind }) => kind === 'vote');
  if (!player?.playing || !vote) return null;
  if (player.at < vote.at_ms) return 'debate';
  const voteEnd = player.when(vote.end_ms ?? vote.at_ms).getTime();
  const lastResultLine = lines.findLast(
    ({ starts_at }) => Date.parse(starts_at) < voteEnd + RESULT_MS,
  );
  const end = Math.max(voteEnd, lastResultLine ? Date.parse(lastResultLine.ends_at) : 0);
  return player.when(player.at).getTime() < end ? 'vote' : null;
}

/** Moves the playback on to the next line when a line has just ended and a long silence follows. */
export function skipPause(lines: DemoLine[]) {
  const [player] = openPlayers;
  if (!player?.playing) return;
  const now = player.when(player.at).getTime();
  const previous = lines.findLast(({ starts_at }) => Date.parse(starts_at) <= now);
  const next = lines.find(({ starts_at }) => Date.parse(starts_at) > now);
  if (!previous || !next) return;
  const sinceEnd = now - Date.parse(previous.ends_at);
  const untilNext = Date.parse(next.starts_at) - now;
  const hasJustEnded = SKIP_FROM_MS <= sinceEnd && sinceEnd < SKIP_UNTIL_MS;
  if (hasJustEnded && sinceEnd + untilNext > LONGEST_PAUSE_MS) {
    player.seek(player.at + untilNext - LEAD_MS);
  }
}
