// @vitest-environment happy-dom
import { flushSync } from 'svelte';
import { expect, onTestFinished, test } from 'vitest';
import type { Recording } from '../src/lib/api/types';
import { Player } from '../src/features/recordings/playback/player.svelte';
import { Viewing } from '../src/features/recordings/playback/viewing.svelte';

function opened(session: string, kind: 'lost' | 'late') {
  const viewing = new Viewing(() => `/api/officer/sessions/${session}`);
  const marks = [{ kind, at_ms: 5000, end_ms: 15_000, label: '', detail: '' }];
  const recording = {
    started_at: '2027-01-03T12:00:00Z',
    duration_ms: 60_000,
    tracks: [],
    gaps: [],
    marks,
  };
  viewing.player = new Player(recording as unknown as Recording);
  return viewing;
}

test('a point stays heard after a reload, until its speech arrives', () => {
  const viewing = opened('s1', 'lost');
  onTestFinished(
    $effect.root(() => {
      $effect(() => viewing.keepHeard());
    }),
  );
  flushSync();
  viewing.player!.heard = [{ start: 5000, end: 15_000 }];
  flushSync();
  expect(opened('s1', 'lost').unheard).toHaveLength(0);
  expect(opened('s1', 'late').unheard).toHaveLength(1);
  expect(opened('s2', 'lost').unheard).toHaveLength(1);
});

test.each([
  ['its first seconds', 5000, 10_000, 1],
  ['only what precedes it', 0, 5000, 1],
  ['all of it, from an earlier point', 0, 30_000, 0],
  ['all but its first second', 6000, 15_000, 0],
])('a point after playing %s', (_, start, end, unheard) => {
  const viewing = opened('s3', 'lost');
  viewing.player!.heard = [{ start, end }];
  expect(viewing.unheard).toHaveLength(unheard);
});
