import { expect, test } from 'vitest';
import { mayPreload } from '../src/features/meeting/stage/preload.svelte';

const waiting = { mode: 'online', stage: 'waiting', opened_at: null } as const;
const sitting = { mode: 'online', stage: 'items', opened_at: '2026-12-03T12:30:00Z' } as const;

test('a data-saving mode preloads only once it hears, and while the cell is not sitting', () => {
  const saving = { savesData: true, hears: true, state: 'on' } as const;
  expect(mayPreload(waiting, { ...saving, hears: false }, false)).toBe(false);
  expect(mayPreload(waiting, saving, false)).toBe(true);
  expect(mayPreload(sitting, saving, false)).toBe(false);
  expect(mayPreload({ ...sitting, stage: 'recess' }, saving, false)).toBe(true);
});

test('other devices preload once their first attempt to connect has ended', () => {
  const inState = (state: 'joining' | 'on' | 'lost') =>
    mayPreload(sitting, { savesData: false, hears: state === 'on', state }, false);
  expect([inState('joining'), inState('on'), inState('lost')]).toEqual([false, true, true]);
});

test('screens wait for the code of the media, unless the device joins none', () => {
  expect(mayPreload(sitting, null, false)).toBe(false);
  expect(mayPreload(sitting, null, true)).toBe(true);
  expect(mayPreload({ ...sitting, mode: 'in_room' }, null, false)).toBe(true);
});
