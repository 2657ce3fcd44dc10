/** Fictional moments of the chair's sequence. Development and tests only. */
import type { Act, SessionView } from '../src/lib/api/types.ts';
import { at } from './clock.ts';
import { scoringView } from './course.ts';
import { items } from './people.ts';
import { baseView } from './session.ts';
import { minutesView, votingView } from './stages.ts';

export function act(code: string, body: Act['body'] = {}, params: Act['params'] = {}): Act {
  return { code, command: code.replaceAll('_', '-'), body, params };
}

const onwards = (number: number): Act => ({
  ...act('finish_item', { item: `m${number}` }, { number }),
  then: [act('start_item', { item: `m${number + 1}` }, { number: number + 1 })],
});

/** Item 3, with a speaker and two who wait. */
export function discussionView(): SessionView {
  const view = baseView();
  const back = { ...act('reopen_item', { item: 'm2' }), code: 'previous_item' };
  const first = act('give_floor', { person: 'p03' });
  return {
    ...view,
    now: at('19:56:00'),
    items: items(2),
    current_item: 'm3',
    floor: {
      person: 'p02',
      since: at('19:53:50'),
      counted_from: at('19:53:50'),
      limit_seconds: 300,
    },
    quorum: { ...view.quorum, needed_now: 11 },
    may: [
      ...view.may,
      'give-task',
      'begin-step',
      'correct-note',
      'mute-all',
      'reopen-item',
      'add-item',
    ],
    next: {
      first,
      act: onwards(3),
      blocked: null,
      others: [act('end_floor'), act('recess'), back],
    },
  };
}

export function oneRoomView(): SessionView {
  const view = discussionView();
  return {
    ...view,
    mode: 'in_room',
    floor: null,
    queue: [],
    recorder: { ...view.recorder, state: 'off' },
    next: { ...view.next, first: null, others: [] },
  };
}

/** Three voters have lost their link, and their ballots could carry the motion. */
export function lostLinkView(): SessionView {
  const view = onlineVoteView();
  const lost = ['p09', 'p10', 'p15'];
  const motion = {
    ...votingView().motion!,
    approve: 9,
    disapprove: 3,
    not_voted: 7,
    hindered: 3,
    absent: 3,
    disconnected: lost,
    short_of_time: lost.map((person) => ({ person, until: null, waits: false })),
  };
  const first = { ...act('await_voters'), command: 'extend-vote', params: { n: 3 } };
  return {
    ...view,
    people: view.people.map((person) =>
      lost.includes(person.id) ? { ...person, attendance: 'dropped', connected: false } : person,
    ),
    motion,
    motions: [motion],
    next: { ...view.next, first },
  };
}

/** Nobody sits in a meeting room, and the chair has not voted. */
export function onlineVoteView(): SessionView {
  const view = votingView();
  const ballots = view.motion!.ballots.filter((one) => one.person !== view.me);
  const motion = { ...view.motion!, ballots, my_choice: null, my_ballot_seq: null };
  return {
    ...view,
    mode: 'online',
    motion,
    motions: [motion],
    may: view.may.filter((command) => !command.startsWith('enter-hand')),
    next: { ...view.next, first: act('cast_ballot', { motion: motion.id }) },
  };
}

/** The score is claimed under its own item. */
export function scoreItemView(): SessionView {
  const view = scoringView();
  const first = act('agree_score', { total: 76 }, { total: 76 });
  return {
    ...view,
    stage: 'items',
    items: items(5),
    current_item: 'm6',
    next: { first, act: onwards(6), blocked: null, others: [] },
  };
}

export function readingView(): SessionView {
  const { me, my_roles } = baseView();
  const next = { first: null, act: act('agree_minutes'), blocked: null, others: [] };
  return { ...minutesView(false), me, my_roles, items: items(7), next };
}

/** The minute-taker at work, while the committee cannot be reached. */
export function writingView(): SessionView {
  return {
    ...discussionView(),
    me: 'p07',
    my_roles: ['secretary', 'official'],
    upper_committee_connected: false,
    may: ['note', 'correct-note', 'give-task', 'leave'],
    next: { first: null, act: null, blocked: null, others: [] },
  };
}
