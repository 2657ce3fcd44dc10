/** Rules on the source that keep one mechanism for each job. README.md explains them. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const PAGES = ['features', 'frame'];

function matching(folders: string[], pattern: RegExp): string[] {
  const cwd = import.meta.dirname;
  return folders.flatMap((folder) => {
    const files = globSync(`../src/${folder}/**/*.{ts,svelte}`, { cwd })
      .filter((path) => !path.endsWith('/schema.ts'))
      .sort();
    expect(files).not.toHaveLength(0);
    return files.filter((path) => pattern.test(readFileSync(join(cwd, path), 'utf8')));
  });
}

test('pages poll with Resource.poll', () => {
  // These timers load no resource: they watch the microphone, the socket and the page's idle time.
  expect(matching(PAGES, /\bsetInterval\b/)).toEqual([
    '../src/features/recordings/late-speech/keep.ts',
    '../src/features/recordings/playback/player.svelte.ts', // the playback clock
    '../src/features/session/protocol/live.svelte.ts',
    '../src/features/session/sync-media.svelte.ts', // whether sound arrives
    '../src/frame/idle/monitor.svelte.ts',
    '../src/frame/upgrade.svelte.ts',
  ]);
});

test('pages call the server through the typed client', () => {
  expect(matching([...PAGES, 'lib/ui'], /(?<!#)\b(fetch|request)\(|XMLHttpRequest/)).toEqual([
    '../src/frame/upgrade.svelte.ts', // reads index.html, which is not part of the API
  ]);
});

test('pages keep no busy flag beside Action', () => {
  expect(matching(PAGES, /\b(busy|sending|saving) = \$state/)).toEqual([]);
});

test('components use nothing that scripts/trim-svelte.js leaves out', () => {
  expect(matching([...PAGES, 'lib'], /\s(style=["{]|\{style\}|animate:\w)/)).toEqual([]);
  expect(matching([...PAGES, 'lib'], /getAbortSignal|\$state\.eager/)).toEqual([]);
});

test('components take their colours from the theme', () => {
  const colour = /<style>[^]*:[^;{]*(#[\da-f]{3,8}\b|rgba?\(|\b(white|black);)/;
  expect(matching([...PAGES, 'lib'], colour)).toEqual([]);
});
