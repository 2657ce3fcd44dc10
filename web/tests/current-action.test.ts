import { describe, expect, it } from 'vitest';
import type { SessionListed } from '../src/lib/api/types';
import {
  currentAction,
  nextSession,
  type MemberHome,
  type Situation,
} from '../src/features/session/current-action';

const now = Date.parse('2026-12-09T10:00:00+07:00');
const inDays = (days: number) => new Date(now + days * 86_400_000).toISOString();
const session = (more: Partial<SessionListed> = {}) =>
  ({
    id: 'next',
    stage: 'convened',
    starts_at: inDays(8),
    meets_at: inDays(8),
    reply: 'coming',
    documents: 2,
    documents_read: 2,
    ...more,
  }) as SessionListed;
type Task = MemberHome['tasks'][number];
const task = (due: number, report: Task['report'] = null) =>
  ({ id: 't', due: inDays(due).slice(0, 10), report }) as Task;
const reported = (state: 'ongoing' | 'done', days: number) => ({
  state,
  text: '',
  reported_at: inDays(days),
});
const held = { id: 'last', title: '', starts_at: inDays(-6), meets_at: inDays(-6) };
const empty: MemberHome = {
  tasks: [],
  signatures: [],
  missed: [],
  confirmations: [],
  resolutions: [],
};
const full: MemberHome = {
  tasks: [task(3)],
  signatures: [{ session_id: 'last', title: '', documents: [] }],
  missed: [],
  confirmations: [{ ...held, url: 'https://committee.example/xac-nhan' }],
  resolutions: [held],
};
const asked = (more: Partial<Situation>) => currentAction({ followed: [], now, ...more })?.kind;

describe('the current action', () => {
  it('gives way to the next one as each is done', () => {
    const signed = { ...full, signatures: [] };
    const unread = session({ documents_read: 1 });
    const rest = { session: session(), home: signed };
    const followed = ['confirm/last', 'resolution/last'];
    expect([
      asked({ session: session({ stage: 'items', reply: 'none' }), home: full }),
      asked({ session: session({ reply: 'none' }), home: full }),
      asked({ session: unread, home: full }),
      asked({ session: unread, home: signed }),
      asked({ ...rest, home: { ...signed, missed: [held] } }),
      asked(rest),
      asked({ ...rest, followed: followed.slice(0, 1) }),
      asked({ ...rest, followed }),
      asked({ ...rest, followed, home: { ...signed, tasks: [] } }),
    ]).toEqual([
      'join',
      'reply',
      'sign',
      'read',
      'catchUp',
      'confirm',
      'resolution',
      'report',
      undefined,
    ]);
  });

  it('is to join only from half an hour before the start', () => {
    const starting = (minutes: number) => session({ starts_at: inDays(minutes / 1440) });
    expect(asked({ session: starting(31) })).toBeUndefined();
    expect(asked({ session: starting(29) })).toBe('join');
    expect(asked({ session: session({ stage: 'waiting' }) })).toBeUndefined();
    expect(asked({ session: session({ stage: 'items', removed: true }) })).toBeUndefined();
  });

  it('asks nothing of who will be absent, unless that was refused or the session runs', () => {
    const absent = { reply: 'absent', documents_read: 0 } as const;
    expect(asked({ session: session(absent) })).toBeUndefined();
    expect(asked({ session: session({ ...absent, starts_at: inDays(0) }) })).toBeUndefined();
    expect(asked({ session: session({ ...absent, reply_answer: 'refused' }) })).toBe('read');
    expect(asked({ session: session({ ...absent, stage: 'items' }) })).toBe('join');
  });

  it('is to read a draft that is new, also for who will be absent', () => {
    expect(asked({ session: session({ reply: 'absent' }), unreadDraft: true })).toBe('read');
    expect(asked({ session: session(), unreadDraft: true })).toBe('read');
  });

  it('is not held up by a session that nobody opened', () => {
    const lapsed = session({ id: 'lapsed', starts_at: inDays(-3) });
    expect(nextSession([lapsed, session()], now)?.id).toBe('next');
    expect(asked({ session: lapsed, home: full })).toBe('sign');
  });

  it('does not offer an old resolution as news', () => {
    const resolutions = [{ ...held, starts_at: inDays(-31), meets_at: inDays(-31) }];
    expect(asked({ home: { ...empty, resolutions } })).toBeUndefined();
  });

  it.each([
    [task(10), undefined],
    [task(-2), 'report'],
    [task(2, reported('ongoing', -1)), undefined],
    [task(2, reported('ongoing', -8)), 'report'],
    [task(-2, reported('done', -8)), undefined],
  ])('asks about a task near its day, once a week (%#)', (one, kind) => {
    expect(asked({ home: { ...empty, tasks: [one] } })).toBe(kind);
  });
});
