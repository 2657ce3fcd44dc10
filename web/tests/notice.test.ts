import { expect, test } from 'vitest';
import type { SessionView } from '../src/lib/api/types';
import { chooseNotices } from '$features/session/notices';
import { roomNotices, type Notice } from '../src/features/meeting/room/notice';

const said = (view: object, media: Notice) =>
  chooseNotices(
    roomNotices(
      { alarm: null } as Parameters<typeof roomNotices>[0],
      {
        stage: 'items',
        recorder: { state: 'recording' },
        quorum: { present: 12, needed_now: 11 },
        ...view,
      } as SessionView,
      media,
    ),
  )[0]?.title;

test('who hears nothing because the engine is down is told that, before the recording', () => {
  const silence: Notice = { title: 'silence', text: '' };
  const recorder = { state: 'stopped' };
  expect(said({ recorder, media_down: true }, silence)).toBe('silence');
  expect(said({ recorder, media_down: false }, silence)).toMatch(/ghi/);
});

test('paused pictures hide no other word', () => {
  const paused: Notice = { title: 'paused', text: '', minor: true };
  expect(said({}, paused)).toBe('paused');
  expect(said({ motion: { state: 'void', void_reason: 'Mất mạng' } }, paused)).not.toBe('paused');
});

test('a lost quorum precedes a weak connection, but is no news during the roll call', () => {
  const weak: Notice = { title: 'weak', text: '' };
  const quorum = { present: 9, needed_now: 11 };
  expect(said({ quorum }, weak)).toMatch('Thiếu 2');
  expect(said({ quorum, stage: 'roll_call' }, weak)).toBe('weak');
});
