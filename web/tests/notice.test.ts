import { expect, test } from 'vitest';
import type { SessionView } from '../src/lib/api/types';
import { notice, type Notice } from '../src/features/meeting/room/notice';

const said = (view: object, media: Notice) =>
  notice(
    { alarm: null, link: 'open' } as Parameters<typeof notice>[0],
    { stage: 'items', recorder: { state: 'recording' }, ...view } as SessionView,
    media,
    '',
  )?.title;

test('who hears nothing because the engine is down is told that, before the recording', () => {
  const silence: Notice = { title: 'silence', text: '', icon: 'warn' };
  const recorder = { state: 'stopped' };
  expect(said({ recorder, media_down: true }, silence)).toBe('silence');
  expect(said({ recorder, media_down: false }, silence)).toMatch(/ghi/);
});

test('paused pictures hide no other word, and move no button of a vote', () => {
  const paused: Notice = { title: 'paused', text: '', icon: '', minor: true };
  expect(said({}, paused)).toBe('paused');
  expect(said({ stage: 'recess' }, paused)).not.toBe('paused');
  expect(said({ motion: { state: 'open' } }, paused)).toBeUndefined();
});
