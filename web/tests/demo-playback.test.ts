import { afterEach, describe, expect, test, vi } from 'vitest';
import type { DemoLine, Recording } from '$lib/api/types';
import { LEAD_MS, playbackPart, skipPause } from '$features/demo/playback';
import { openPlayers } from '$features/recordings/playback/open-players';
import { Player } from '$features/recordings/playback/player.svelte';

const START = Date.parse('2027-01-05T12:00:00Z');
const timeAt = (seconds: number) => new Date(START + 1000 * seconds).toISOString();

const line = (from: number, to: number): DemoLine => ({
  session_id: 'sample',
  speaker: 'Lò Thị Hoan',
  vi: '',
  en: '',
  starts_at: timeAt(from),
  ends_at: timeAt(to),
});

/** Two speeches with a long pause between them, the call to vote, the result, and the minutes. */
const LINES = [line(0, 10), line(40, 50), line(53, 56), line(61, 65), line(80, 85)];

function playingAt(seconds: number): Player {
  const recording = {
    started_at: timeAt(0),
    duration_ms: 90_000,
    marks: [{ kind: 'vote', at_ms: 52_000, end_ms: 60_000 }],
  };
  const player = new Player(recording as Recording);
  player.seek(1000 * seconds);
  player.playing = true;
  openPlayers.add(player);
  return player;
}

vi.stubGlobal('document', { createElement: () => ({ canPlayType: () => 'probably' }) });
afterEach(() => openPlayers.clear());

describe('the officer’s guided playback', () => {
  test.each([
    [45, 'debate'],
    [55, 'vote'],
    [64, 'vote'],
    [66, null],
  ])('at second %i it is in the part %s', (seconds, part) => {
    playingAt(seconds);
    expect(playbackPart(LINES)).toBe(part);
  });

  test('a paused playback is in no part, so the tour offers its next step', () => {
    playingAt(45).playing = false;
    expect(playbackPart(LINES)).toBeNull();
  });

  test('a long pause after a line is skipped', () => {
    const player = playingAt(11.5);
    skipPause(LINES);
    expect(player.at).toBe(40_000 - LEAD_MS);
  });

  test.each([
    ['within a line', 5],
    ['in a short pause', 51.5],
    ['where the visitor has moved into a pause', 25],
  ])('nothing is skipped %s', (_where, seconds) => {
    const player = playingAt(seconds);
    skipPause(LINES);
    expect(player.at).toBe(1000 * seconds);
  });
});
