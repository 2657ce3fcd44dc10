/** Fictional session at its other stages, for looking at the screens without a server. Development and tests only. */
import type { BallotShown, Motion, Person, SessionView } from '../src/lib/api/types.ts';
import { at } from './clock.ts';
import { items } from './people.ts';
import { baseView } from './session.ts';

const CHOICES: [string, BallotShown['choice']][] = [
  ['p01', 'approve'],
  ['p03', 'approve'],
  ['p10', 'abstain'],
  ['p06', 'disapprove'],
  ['p04', 'approve'],
  ['p05', 'approve'],
  ['p02', 'approve'],
  ['p07', 'approve'],
  ['p08', 'approve'],
  ['p12', 'approve'],
  ['p13', 'approve'],
  ['p14', 'approve'],
  ['p15', 'approve'],
  ['p16', 'approve'],
];

export function votingView(): SessionView {
  const view = baseView();
  const ballots: BallotShown[] = CHOICES.map(([person, choice], index) => ({
    person,
    choice,
    at: at(`20:30:${String(10 + index)}`),
    by_telephone: false,
    by_hand: person === 'p06',
    changed: false,
    seq: 190 + index,
  }));
  const motion: Motion = {
    id: 'bq1',
    item_id: 'm5',
    text: 'Thông qua dự thảo Nghị quyết tháng 12 của chi bộ',
    hash: 'b'.repeat(64),
    decision: 'resolution',
    rule: 'Quá nửa của 20 đảng viên chính thức, kể cả đồng chí vắng, là 11.',
    rule_version: '2026-07',
    base: 20,
    needed: 11,
    state: 'open',
    opened_at: at('20:30:00'),
    closes_at: at('20:32:24'),
    announced_at: null,
    attempt: 1,
    approve: 12,
    disapprove: 1,
    abstain: 1,
    not_voted: 6,
    cast: 14,
    passed: null,
    arithmetic: '12/20, cần 11',
    ballots,
    hindered: 1,
    waiting: 0,
    barred_callers: 0,
    absent: 4,
    short_of_time: [{ person: 'p09', until: null, waits: false }],
    disconnected: ['p09'],
    objections: [],
    void_reason: '',
    my_choice: 'approve',
    my_ballot_hash: 'c'.repeat(64),
    my_ballot_seq: 190,
    my_by_telephone: false,
    my_ballot_at: at('20:30:10'),
    paper: null,
    box: null,
    draft: null,
  };
  return {
    ...view,
    now: at('20:31:12'),
    items: items(4),
    current_item: 'm5',
    people: view.people.map((person) =>
      ['p09', 'p10', 'p14', 'p15', 'p16'].includes(person.id)
        ? {
            ...person,
            attendance: 'present',
            place: person.id === 'p14' ? 'in_room' : 'remote',
            connected: person.id !== 'p14',
            line: person.id === 'p09' ? 'poor' : 'fair',
          }
        : person,
    ),
    quorum: { ...view.quorum, present: 16, two_thirds_met: true },
    floor: null,
    queue: [],
    motion,
    motions: [motion],
    next: {
      act: {
        code: 'close_vote',
        command: 'close-vote',
        body: { motion: 'bq1' },
        params: { not_voted: 2 },
      },
      blocked: null,
      first: null,
      others: [
        {
          code: 'extend_vote',
          command: 'extend-vote',
          body: { motion: 'bq1', seconds: 60 },
          params: { minutes: 1 },
        },
        { code: 'void_vote', command: 'void-vote', body: { motion: 'bq1' }, params: {} },
      ],
    },
    may: ['close-vote', 'extend-vote', 'void-vote', 'enter-hand', 'cast-ballot', 'note', 'mute'],
    head: { ...view.head, seq: 217 },
  };
}

export function rollCallView(): SessionView {
  const view = baseView();
  return {
    ...view,
    stage: 'roll_call',
    now: at('19:34:00'),
    items: items(0),
    current_item: 'm1',
    floor: null,
    queue: [],
    notes: [],
    contributions: [],
    people: view.people.map((person, index) =>
      index > 2 && index < 13
        ? { ...person, attendance: 'expected', checked_in: false }
        : {
            ...person,
            attendance: person.attendance === 'dropped' ? 'expected' : person.attendance,
          },
    ),
    quorum: { ...view.quorum, present: 3, half_met: false },
    next: {
      act: null,
      blocked: {
        code: 'roll_call_unfinished',
        reason: 'Chưa xong điểm danh: còn 10 đồng chí chưa rõ có mặt hay vắng.',
        arithmetic: 'Đã điểm danh 12/22.',
        remedy: 'Mời đồng chí nhắc bấm “Có mặt”, hoặc ghi vắng.',
      },
      first: null,
      others: [],
    },
    may: ['mark-in-room', 'mark-absent', 'vouch', 'check-in', 'mute', 'note', 'abandon', 'adjourn'],
    head: { ...view.head, seq: 24 },
  };
}

/** Nobody sits in a meeting room, and two who have joined have not checked in. */
export function onlineRollCallView(): SessionView {
  const view = rollCallView();
  const people = view.people.map((person, index): Person => {
    const present = index < 12;
    return {
      ...person,
      place: 'remote',
      connected: index < 14,
      attendance: present ? 'present' : 'expected',
      checked_in: present,
    };
  });
  return {
    ...view,
    mode: 'online',
    people,
    quorum: { ...view.quorum, present: 12, needed_now: 11, half_met: true },
    may: [...view.may, 'name-secretary', 'mute-all'],
  };
}

export function waitingView(): SessionView {
  const view = rollCallView();
  return {
    ...view,
    stage: 'waiting',
    opened_at: null,
    now: at('19:28:00'),
    current_item: null,
    items: items(-1),
    secretary: null,
    quorum: { ...view.quorum, present: 0 },
    recorder: {
      ...view.recorder,
      state: 'waiting',
      since: null,
      reason: 'Chưa thấy tiếng từ máy của chủ trì.',
    },
    next: {
      act: null,
      blocked: {
        code: 'recorder_not_ready',
        reason: 'Chưa khai mạc được: máy ghi chưa ghi được tiếng của đồng chí.',
        arithmetic: 'Hình đã ghi, tiếng chưa ghi.',
        remedy: 'Đồng chí bật tiếng và nói thử một câu.',
      },
      first: null,
      others: [],
    },
    may: ['adjourn', 'hand-chair'],
    head: { ...view.head, seq: 3 },
  };
}

export function closedView(): SessionView {
  const view = votingView();
  const motion: Motion = {
    ...view.motion!,
    state: 'announced',
    passed: true,
    arithmetic: '14/20, cần 11: thông qua',
    approve: 14,
    not_voted: 4,
    cast: 16,
  };
  return {
    ...view,
    stage: 'closed',
    closed_at: at('21:12:00'),
    now: at('21:24:00'),
    items: items(7),
    current_item: null,
    motion: null,
    motions: [motion],
    minutes_agreed: true,
    recorder: { ...view.recorder, state: 'off' },
    next: { act: null, blocked: null, first: null, others: [] },
    may: [],
    delivery: {
      state: 'acknowledged',
      attempts: 1,
      next_try_at: null,
      error: '',
      receipt: {
        committee: 'Đảng ủy xã Mường Tha',
        number: 'BN 0412',
        received_at: at('21:16:03'),
        sha256: '9f3ac07e51b2'.padEnd(64, '4'),
        key_id: 'khoa-cap-tren',
      },
      documents: ['minutes', 'report'],
      minutes_due_at: new Date('2026-12-05T21:12:00+07:00').toISOString(),
      review: null,
      corrections: [],
      numbers: {},
    },
    head: { ...view.head, seq: 318 },
  };
}

/** The minutes are read to the cell, or agreed already. */
export function minutesView(agreed: boolean): SessionView {
  const code = agreed ? 'waiting_closing' : 'waiting_minutes';
  const reason = agreed
    ? 'Biên bản đã được thông qua. Chờ chủ trì bế mạc.'
    : 'Thư ký đang đọc biên bản.';
  return {
    ...baseView(),
    stage: 'minutes',
    me: 'p07',
    my_roles: ['secretary', 'official'],
    current_item: null,
    floor: null,
    queue: [],
    minutes_agreed: agreed,
    next: {
      act: null,
      blocked: { code, reason, arithmetic: '', remedy: '' },
      first: null,
      others: [],
    },
    may: ['note', 'leave'],
  };
}

/** A recess of ten minutes, before the item with the draft resolution goes on. */
export function inRecess(view: SessionView): SessionView {
  return {
    ...view,
    stage: 'recess',
    now: at('20:28:40'),
    recess: { began_at: at('20:25:00'), planned_end: at('20:35:00'), resumes_to: 'items' },
    floor: null,
    queue: [],
    next: {
      act: { code: 'resume', command: 'resume', body: {}, params: {} },
      blocked: null,
      first: null,
      others: [],
    },
    may: ['resume'],
  };
}

/** The chair's line is gone, and the recorder has stopped as well. */
export function awayView(): SessionView {
  const view = baseView();
  return {
    ...view,
    me: 'p04',
    my_roles: ['deputy', 'official'],
    chair_away_since: at('20:02:00'),
    floor: null,
    people: view.people.map((person) =>
      person.id === 'p01' ? { ...person, attendance: 'dropped', connected: false } : person,
    ),
    recorder: { ...view.recorder, state: 'stopped', reason: 'Không nhận được tiếng' },
    next: {
      act: null,
      blocked: null,
      first: null,
      others: [{ code: 'take_chair', command: 'take-chair', body: {}, params: {} }],
    },
    may: ['take-chair', 'ask-floor', 'leave'],
  };
}

/** The last minutes before the application ends a session that nobody uses. */
export function endingView(): SessionView {
  const view = leaderlessView();
  const endsAt = new Date(Date.parse(view.now) + 5 * 60_000).toISOString();
  return { ...view, ends_itself_at: endsAt, may: [...view.may, 'keep-open'] };
}

/** Neither the chair nor the deputy is there: the secretary's screen once the time has come. */
export function leaderlessView(): SessionView {
  const view = awayView();
  return {
    ...view,
    me: 'p07',
    my_roles: ['secretary', 'official'],
    leaderless: 'Từ 20:17 thư ký được kết thúc buổi họp. Đến 22:02 hệ thống tự kết thúc.',
    recorder: { ...view.recorder, state: 'recording', reason: '' },
    people: view.people.map((person) =>
      person.id === 'p04' ? { ...person, attendance: 'dropped', connected: false } : person,
    ),
    next: {
      act: { code: 'end_leaderless', command: 'end-leaderless', body: {}, params: {} },
      blocked: null,
      first: null,
      others: [],
    },
    may: ['end-leaderless', 'mark-in-room', 'note', 'leave'],
  };
}
