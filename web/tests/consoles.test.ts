import { describe, expect, it } from 'vitest';
import { dossier, rules } from '../mock/officer';
import { recording } from '../mock/recording';
import { allPresent, provisionalCounts } from '../src/features/session/console/marks';
import type { SessionView } from '../src/lib/api/types';
import { plainBody, promptFor } from '../src/features/session/console/acts';
import { barOf } from '../src/features/meeting/console/bar';
import { expectedEnd, inOrder } from '../src/features/session/console/clock';
import { otherActs } from '../src/features/meeting/console/other-acts';
import { groupPeople } from '../src/features/meeting/console/groups';
import { decisionsOf } from '../src/features/accounts/rules/thresholds.svelte';
import { deliverySteps, timeLeft } from '../src/features/meeting/closed/delivery';
import {
  bodyOf,
  missing,
  moved,
  newItem,
  total,
  usualAgenda,
} from '../src/features/session/agenda';
import { groupDocuments } from '../src/features/oversight/dossier/documents';
import { pointsOf, stillHeard } from '../src/features/recordings/playback/points';
import { sectionOf } from '../src/features/meeting/secretary/notes';
import {
  correction,
  jumps,
  mainPerson,
  personRows,
  segmentAt,
  speakerAt,
} from '../src/features/recordings/playback/timeline';
import {
  act,
  baseView,
  closedView,
  discussionView,
  rollCallView,
  telephoneView,
  votingView,
} from './views';

describe('the people column', () => {
  it('puts whoever dropped first and never loses anybody', () => {
    const view = baseView();
    const groups = groupPeople(view);
    expect(groups[0]?.key).toBe('dropped');
    expect(groups[0]?.people.map((person) => person.id)).toEqual(['p09', 'p10']);
    expect(groups.flatMap((group) => group.people)).toHaveLength(view.people.length);
  });

  it('parts those present by whether they have voted while a vote is open', () => {
    const groups = new Map(groupPeople(votingView()).map((group) => [group.key, group.people]));
    expect(groups.get('not_voted')?.map((person) => person.id)).toEqual(['p09', 'p11']);
    expect(groups.get('voted')).toHaveLength(14);
    // A probationary member is present, but nobody waits for their ballot.
    expect(groups.get('present')?.map((person) => person.official)).toEqual([false]);
  });

  it('shows at the roll call who is connected and not yet counted', () => {
    const [first] = groupPeople(rollCallView());
    expect(first?.key).toBe('to_check');
    expect(first?.people.every((person) => person.connected)).toBe(true);
  });
});

describe('the next step', () => {
  function buttons(...given: Parameters<typeof barOf>) {
    const { main, places } = barOf(...given);
    return places.map((act) => act && (act === main ? `red ${act.code}` : act.code));
  }

  it('leaves the voiding of an open vote to other work, and offers it once that is closed', () => {
    const view = votingView();
    const beside = (of: SessionView) => barOf(of).places.map((act) => act?.command);
    expect(beside(view)).not.toContain('void-vote');
    const closed = { ...view, motion: { ...view.motion!, state: 'closed' as const } };
    expect(beside(closed)).toContain('void-vote');
  });

  it('puts who waits for the floor before the next item', () => {
    expect(buttons(discussionView())).toEqual([undefined, 'red give_floor', 'finish_item']);
  });

  it.each([
    ['on the tile of an online speaker', 'hybrid', 'remote', false, undefined],
    ['in the bar for a speaker in the room', 'hybrid', 'in_room', false, 'red end_floor'],
    ['in the bar of a session in one room', 'in_room', 'in_room', false, 'red end_floor'],
    ['in the bar of a phone', 'online', 'remote', true, 'red end_floor'],
  ] as const)('ends a turn %s', (_, mode, place, compact, middle) => {
    const view = { ...discussionView(), mode };
    view.people = view.people.map((person) => ({ ...person, place, connected: true }));
    view.next.first = act('end_floor');
    expect(buttons(view, null, compact)).toEqual([undefined, middle, 'finish_item']);
  });

  it.each([
    [{}, ['answer-guest'], ['red admit_guest', 'finish_item']],
    [{}, [], [undefined, 'red finish_item']],
    [{ bar: 'Mục khác' }, ['answer-guest'], [undefined, 'red finish_item']],
    [{ admitted: true }, ['answer-guest'], [undefined, 'red finish_item']],
    [{ in_room: true }, ['answer-guest'], [undefined, 'red finish_item']],
  ])('puts only a guest who waits for this item before the next: %j, %j', (change, may, codes) => {
    const view = discussionView();
    const guest = { id: 'g1', name: 'Thanh', committee: 'Trạm y tế', admitted: false };
    const guests = [{ ...guest, in_room: false, bar: '', ...change }];
    const next = { ...view.next, first: null, others: [] };
    expect(buttons({ ...view, floor: null, items: [], guests, may, next }).slice(1)).toEqual(codes);
  });

  it('leaves the steps of the bar out of the other acts, and groups the corrections', () => {
    const view = discussionView();
    view.may = ['recess', 'readmit', 'add-item', 'reopen-item', 'abandon'];
    const inBar = barOf(view).places.filter((act) => !!act);
    const groups = otherActs(view, inBar);
    expect(
      groups.map(({ name, acts }) => [name, ...acts.map((act) => act.code || act.command)]),
    ).toEqual([
      ['current', 'conclude_item', 'end_floor', 'postpone_item'],
      ['corrections', 'previous_item', 'add-item', 'readmit'],
      ['session', 'recess'],
      ['ending', 'abandon'],
    ]);
  });

  it('gives each answer to an amendment one place, whether or not hands are raised', () => {
    const view = discussionView();
    view.next.act = act('take_amendment');
    view.next.others = [act('set_aside_amendment'), act('put_amendment')];
    expect(buttons(view)).toEqual(['set_aside_amendment', 'red give_floor', 'take_amendment']);
    view.next.first = null;
    expect(buttons(view)).toEqual(['set_aside_amendment', 'put_amendment', 'red take_amendment']);
  });

  it('puts the dues before the next item, which keeps its place', () => {
    const view = discussionView();
    view.next = { ...view.next, first: null, others: [act('reopen_item')] };
    expect(buttons(view, act('note_dues'))).toEqual([undefined, 'red note_dues', 'finish_item']);
    expect(buttons(view)).toEqual([undefined, undefined, 'red finish_item']);
  });
});

describe('an act', () => {
  it('asks for the person it does not name, and goes through when it does', () => {
    expect(promptFor({ command: 'name-secretary', body: {} })).toBe('person');
    expect(promptFor({ command: 'name-secretary', body: { person: 'p07' } })).toBe('nothing');
  });

  it('always shows the text to be voted on before it is proposed', () => {
    expect(promptFor({ command: 'propose-motion', body: { text: 'Thông qua', item: 'm5' } })).toBe(
      'motion',
    );
  });

  it('asks for a reason only of an absence that has one', () => {
    expect(promptFor({ command: 'mark-absent', body: { person: 'p1', with_reason: true } })).toBe(
      'reason',
    );
    expect(
      promptFor({ command: 'mark-absent', body: { person: 'p1', with_reason: false, reason: '' } }),
    ).toBe('nothing');
  });

  it('opens and ends a vote unasked, unless somebody would be passed over', () => {
    const open = { code: 'open_vote', command: 'open-vote', body: { motion: 'b' } };
    expect(promptFor(open)).toBe('nothing');
    expect(plainBody(open), 'so that the law may ask for a reason').toMatchObject({
      why_unheard: '',
    });
    expect(promptFor({ ...open, params: { unheard: 'Lường Thị Sen' } })).toBe('seconds');
    expect(promptFor({ ...open, code: 'open_paper' })).toBe('seconds');
    const close = (not_voted: number) =>
      promptFor({ command: 'close-vote', body: {}, params: { not_voted, disconnected: 0 } });
    expect([close(0), close(1)]).toEqual(['nothing', 'confirm']);
  });

  it('closes with one press, since the session has just agreed its minutes', () => {
    expect(promptFor({ command: 'close', body: {} })).toBe('nothing');
  });

  it('asks once more before what cannot be taken back', () => {
    expect(promptFor({ command: 'close-vote', body: { motion: 'b' } })).toBe('confirm');
    expect(promptFor({ command: 'abandon', body: {} })).toBe('reason');
  });
});

describe('the agenda column', () => {
  it('shows a postponed item after the one that took its place', () => {
    const view = baseView();
    const items = view.items.map((state) =>
      state.item.number === 4
        ? { ...state, state: 'postponed' as const, started_at: null }
        : state.item.number === 5
          ? { ...state, state: 'current' as const, started_at: '2026-12-03T13:06:00Z' }
          : state,
    );
    expect(inOrder(items).map((state) => state.item.number)).toEqual([1, 2, 3, 5, 4, 6, 7]);
  });

  it('expects the end from what is left, not from what was planned', () => {
    const view = baseView();
    const now = Date.parse('2026-12-03T13:22:00Z'); // 20:22, item 4 of 15 minutes began 20:02
    const end = expectedEnd(view, now);
    expect(end.at.toISOString()).toBe('2026-12-03T14:12:00.000Z'); // 20 + 20 + 10 minutes left
    expect(end.lateMinutes).toBe(5);
    view.items[6]!.state = 'postponed';
    expect(expectedEnd(view, now).lateMinutes).toBe(-5);
  });

  it('knows from the rules which decisions need two thirds and which are secret', () => {
    const set = rules();
    const found = decisionsOf({
      ...set,
      rules: [
        ...set.rules,
        { ...set.rules[0]!, key: 'decision.expulsion.threshold', value: 'at_least_two_thirds' },
        { ...set.rules[0]!, key: 'decision.expulsion.ballot', value: 'secret' },
      ],
    });
    expect(found.map((one) => [one.kind, one.threshold, one.secret])).toEqual([
      ['ordinary', 'more_than_half', false],
      ['expulsion', 'at_least_two_thirds', true],
    ]);
  });
});

describe("the secretary's notes", () => {
  it('stand beside the turn they were written of', () => {
    const third = sectionOf(baseView(), 'i3');
    expect(third?.turns.map((turn) => [turn.person, turn.notes.length])).toEqual([
      ['p04', 0],
      ['p06', 1],
    ]);
    expect(third?.notes).toEqual([]);
  });
});

describe('after the close', () => {
  it('tells how far the dossier has come, and where it is stuck', () => {
    const view = closedView();
    expect(deliverySteps(view).map((step) => step.state)).toEqual(['done', 'done', 'done', 'done']);
    const sending = {
      ...view,
      delivery: {
        ...view.delivery,
        state: 'sending' as const,
        receipt: null,
        error: 'không nối được',
      },
    };
    expect(deliverySteps(sending).map((step) => step.state)).toEqual([
      'done',
      'done',
      'failed',
      'ahead',
    ]);
    expect(deliverySteps(baseView()).map((step) => step.state)[0]).toBe('now');
  });

  it('counts down to the deadline and past it', () => {
    expect(timeLeft(47 * 3600_000 + 60_000)).toEqual({
      over: false,
      days: 1,
      hours: 23,
      minutes: 1,
    });
    expect(timeLeft(-90_000).over).toBe(true);
  });
});

describe('the agenda of a draft', () => {
  it('moves lines by one place and stops at the ends', () => {
    expect(moved(['a', 'b', 'c'], 2, -1)).toEqual(['a', 'c', 'b']);
    expect(moved(['a', 'b'], 0, -1)).toEqual(['a', 'b']);
    expect(moved(['a', 'b'], 1, 1)).toEqual(['a', 'b']);
  });

  it('names what is missing before it is sent', () => {
    const draft = {
      title: 'Sinh hoạt',
      starts: '2026-12-03T19:30',
      place: 'Nhà văn hóa',
      mode: 'hybrid' as const,
      kind: 'monthly' as const,
      participants: [],
      chair: '',
      minuteTaker: '',
      lines: usualAgenda(),
    };
    expect(missing(draft)).toBeNull();
    expect(total(draft.lines)).toBeGreaterThanOrEqual(90);
    expect(missing({ ...draft, place: ' ' })).toBe('place');
    const online = { ...draft, mode: 'online' as const, place: '' };
    expect([missing(online), bodyOf(online).place]).toEqual([null, 'Trực tuyến']);
    expect(missing({ ...draft, lines: [] })).toBe('items');
    expect(missing({ ...draft, lines: [newItem({ title: 'Bầu', kind: 'vote' })] })).toBe('motion');
    expect(missing({ ...draft, lines: [newItem({ title: 'Việc', minutes: '0' })] })).toBe('items');
  });

  it('sends a motion only of items that are voted on', () => {
    const lines = [newItem({ title: 'Bàn việc', motion: 'còn sót', decision: 'resolution' })];
    const body = bodyOf({
      title: 'Sinh hoạt',
      starts: '2026-12-03T19:30',
      place: 'Bản',
      mode: 'online',
      kind: 'monthly',
      participants: [],
      chair: '',
      minuteTaker: '',
      lines,
    });
    expect(body.items[0]).toMatchObject({ motion: null, decision: 'ordinary' });
  });
});

describe('the papers of a dossier', () => {
  it('are one row each, whatever forms they have', () => {
    const papers = groupDocuments(dossier().documents);
    expect(papers.map((paper) => paper.kind)).toEqual(['minutes', 'report', 'log']);
    expect(papers[0]?.page?.name).toBe('minutes.html');
    expect(papers[0]?.files.map((file) => file.name)).toEqual(['minutes.pdf', 'minutes.json']);
  });
});

describe('a recording', () => {
  const minute = 60_000;

  it('finds the file of a moment, and knows a gap', () => {
    const track = {
      id: 't',
      person: 'p01',
      name: 'A',
      kind: 'video',
      source: 'camera',
      segments: [
        { url: '1', start_ms: 0, duration_ms: 1000 },
        { url: '2', start_ms: 1500, duration_ms: 1000 },
      ],
    };
    expect(segmentAt(track, 999)?.segment.url).toBe('1');
    expect(segmentAt(track, 1200)).toBeNull();
    expect(segmentAt(track, 1750)).toMatchObject({ offset: 0.25, index: 1 });
    expect(segmentAt(track, 2500)).toBeNull();
  });

  it('follows the floor, keeps the last speaker, and obeys a choice', () => {
    const tape = recording();
    expect(speakerAt(tape, 50 * minute)).toBe('p03');
    expect(speakerAt(tape, 57 * minute)).toBeNull();
    expect(mainPerson(tape, 57 * minute, null, 'p03')).toBe('p03');
    expect(mainPerson(tape, 50 * minute, 'p07', 'p03')).toBe('p07');
    const turn = tape.marks.find((mark) => mark.kind === 'floor' && mark.person === 'p03')!;
    const heard = { ...turn, kind: 'speech' as const, person: 'p01' };
    const open = { ...tape, marks: [...tape.marks, { ...heard, end_ms: 58 * minute }] };
    expect(speakerAt(open, 50 * minute)).toBe('p03'); // the chair's microphone hears the room
    expect(speakerAt(open, 57 * minute)).toBe('p01');
  });

  it('shows the room that is heard, and nobody who is no longer there', () => {
    const tape = recording();
    const camera = tape.tracks.find((track) => track.kind === 'video')!;
    const file = { url: 'x', start_ms: 0, duration_ms: minute };
    const tracks = [
      { ...camera, person: 'p01', segments: [file] },
      { ...camera, person: null, name: 'Nhà văn hóa', segments: [{ ...file, start_ms: minute }] },
    ];
    const turn = tape.marks.find((mark) => mark.kind === 'floor')!;
    const heard = { ...turn, kind: 'speech' as const, person: null, label: 'Nhà văn hóa' };
    const marks = [{ ...heard, at_ms: 10, end_ms: 20 }];
    const left = { ...tape, tracks, marks };
    expect(speakerAt(left, 15)).toBe('place:Nhà văn hóa');
    expect(mainPerson(left, 500, null, 'p01')).toBe('p01');
    expect(mainPerson(left, minute + 1, null, 'p01')).toBe('place:Nhà văn hóa');
    expect(mainPerson(left, 5 * minute, null, 'p01')).toBe('p01');
  });

  it('gives each voice and place one row', () => {
    const rows = personRows(recording());
    expect(rows.map((row) => row.name)).toContain('Phòng họp, máy chung');
    expect(new Set(rows.map((row) => row.name)).size).toBe(rows.length);
  });

  it('shows the meeting room only from its first picture to its last', () => {
    const whole = recording();
    const segments = [{ url: '', start_ms: 10 * minute, duration_ms: 5 * minute }];
    const tracks = whole.tracks.map((one) => (one.person ? one : { ...one, segments }));
    const hall = personRows({ ...whole, tracks }).find((row) => row.person === null)!;
    expect(hall.away.map((one) => [one.at_ms, one.end_ms])).toEqual([
      [0, 10 * minute],
      [15 * minute, whole.duration_ms],
    ]);
  });

  it('closes small distances unheard and jumps over large ones', () => {
    expect(correction(-0.01, 1, 1, false)).toBe(1);
    expect(correction(0.1, 1, 1, false)).toBeCloseTo(1.05);
    expect(correction(0.02, 1, 1.05, false), 'until nothing of it is left').toBe(1.05);
    expect(correction(0.005, 1, 1.05, false)).toBe(1);
    expect(correction(-0.1, 2, 2, true)).toBeLessThan(2);
    expect([0.1, -2].map(jumps)).toEqual([false, true]);
  });

  it('sends the officer to incidents and votes that did not carry', () => {
    const labels = pointsOf(recording()).map((mark) => mark.kind);
    expect(labels).toEqual(['incident', 'vote', 'incident']);
  });

  it('a member who is gone during their own turn is a point to listen to', () => {
    const turn = {
      kind: 'floor' as const,
      person: 'p04',
      at_ms: 10,
      end_ms: 50,
      outcome: '',
      label: '',
      detail: '',
    };
    const gone = { ...turn, kind: 'presence' as const, at_ms: 20 };
    const marks = [turn, gone, { ...gone, at_ms: 60 }, { ...gone, person: 'p05' }];
    expect(pointsOf({ ...recording(), marks })).toEqual([gone]);
    const lost = { ...turn, kind: 'lost' as const, at_ms: 15 };
    expect(pointsOf({ ...recording(), marks: [...marks, lost] })).toEqual([lost]);
  });

  it('late speech around a moment of live sound is one point', () => {
    const drop = { ...recording().marks[0]!, kind: 'late' as const, at_ms: 0, end_ms: 16_000 };
    const rest = { ...drop, at_ms: 17_000, end_ms: 17_450 };
    const next = { ...drop, at_ms: 30_000, end_ms: 38_000 };
    const other = { ...drop, person: 'p09', at_ms: 39_000, end_ms: 45_000 };
    const points = pointsOf({ ...recording(), marks: [drop, rest, next, other] });
    expect(points).toEqual([{ ...drop, end_ms: 17_450 }, next, other]);
    expect(drop.end_ms).toBe(16_000);
  });

  it('a gap that was listened to is unheard again once late speech fills it', () => {
    const gap = { ...recording().marks[0]!, kind: 'lost' as const, at_ms: 15, end_ms: 40 };
    const before = { ...recording(), marks: [gap] };
    const after = { ...before, marks: [{ ...gap, kind: 'late' as const }] };
    const heard = [{ start: 15, end: 70 }];
    expect(stillHeard(heard, before, after)).toEqual([{ start: 40, end: 70 }]);
    expect(stillHeard(heard, after, after)).toEqual(heard);
  });
});

describe('a caller who is not yet identified', () => {
  const view = structuredClone(telephoneView());
  const caller = view.people.find(({ id }) => id === view.next.first?.body.person)!;
  Object.assign(caller, { attendance: 'expected', connected: false, reason: '' });

  it.each([true, false])('can be vouched for only with the microphone on: %s', (on) => {
    caller.microphone = on;
    expect(!barOf(view).blocked).toBe(on);
  });

  it('is not marked as in the hall with everybody else', () => {
    expect(allPresent({ ...view, telephones: null })).toHaveProperty(caller.id);
    expect(allPresent(view)).not.toHaveProperty(caller.id);
  });
});

it('counts a voter who awaits the check-in apart from one without a link on the hand count', () => {
  const view = votingView();
  const short_of_time = ['away', 'waits'].map((person) => ({
    person,
    until: null,
    waits: person === 'waits',
  }));
  const motion = { ...view.motion!, disconnected: ['away'], short_of_time };
  expect(provisionalCounts(view, motion, {})).toMatchObject({ unlinked: 1, kept_out: 1 });
});
