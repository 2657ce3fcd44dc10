/** A dossier's overview: where released links lead, where findings stand, and whom to call. */
import { expect, test } from 'vitest';
import { witnesses } from '../mock/witnesses';
import { membersToCall } from '../src/features/oversight/confirmations/calls';
import { placeOf } from '../src/features/oversight/dossier/places';
import {
  keyOf,
  placeThreads,
  quotationsOf,
  splitPoints,
} from '../src/features/oversight/dossier/point-lines';
import type { Answers, Ground, Thread, VoteWitnesses, Witness } from '../src/lib/api/types';

test.each([
  ['ban-ghi', 'ban-ghi', null],
  ['bieu-quyet', 'tong-quan', 'bieu-quyet'],
  ['xac-nhan', 'tong-quan', 'xac-nhan'],
  ['nhan-xet', 'tong-quan', 'nhan-xet'],
  ['cac-to', 'tong-quan', 'cac-to'],
  ['viec-khac', 'van-ban', 'viec-khac'],
  ['constructor', 'tong-quan', null],
])('?phan=%s opens %s', (name, tab, section) => {
  expect(placeOf(`?phan=${name}`, 'tong-quan')).toEqual({ tab, section });
});

const point = (key: string, sentence: string) =>
  ({ key, sentence, seq: 0, english: key }) as Ground;
const silentVote = point('media.vote', 'Biểu quyết không có tiếng.');
const attendance = point('figures.attendance', 'Dự họp 4/6.');
const undiscussed = point('figures.undiscussed', 'Mục 3 chưa thảo luận.');
const tasks = point('figures.tasks', 'Còn 1 việc.');
const POINTS = [silentVote, attendance, undiscussed, tasks];

test('statistics share one line, and every other point keeps its own', () => {
  expect(splitPoints(POINTS)).toEqual({
    events: [silentVote, undiscussed],
    statistics: [attendance, tasks],
  });
});

test('a finding stands under the line that it quotes, and no thread is lost', () => {
  const thread = (kind: string, text: string) => ({ dispatch: { kind, text } }) as Thread;
  const outdated = thread('finding', 'Họp quá ngắn.\n\nVì sao?');
  const explanation = thread('explanation', 'Biểu quyết không có tiếng.\n\nDo mất điện.');
  const threads = [
    thread('finding', 'Biểu quyết không có tiếng.\n\nKiểm tra micro.'),
    thread('finding', 'Dự họp 4/6. Còn 1 việc.\n\nAi vắng?'),
    outdated,
    explanation,
  ];
  const { byLine, others } = placeThreads(threads, quotationsOf(POINTS));
  expect(byLine.get(keyOf([silentVote]))).toEqual([thread('finding', 'Kiểm tra micro.')]);
  expect(byLine.get(keyOf([attendance, tasks]))).toEqual([thread('finding', 'Ai vắng?')]);
  expect(others).toEqual([outdated, explanation]);
});

function drawn(part: Witness['statement']['part'], is_call_required = false): Witness {
  const member = witnesses().members[0]!;
  const statement = { ...member.statement, part };
  return { ...member, id: part, statement, to_call: true, is_call_required };
}

test.each<[string, string, Partial<VoteWitnesses>, string[]]>([
  ['a confirmed result', 'good', { stands_on_confirmed: true, confirmed: 11 }, ['put_out']],
  ['too few confirmations', 'open', { confirmed: 9 }, ['attended', 'put_out']],
  ['a base without absentees', 'open', { confirmed: 11 }, ['attended', 'absent', 'put_out']],
  ['a rejected motion', 'open', { outcome: 'rejected' }, ['attended', 'absent', 'put_out']],
])('calls after %s', (_, tone, figures, called) => {
  const vote = { outcome: 'passed', needed: 11, confirmed: 0, ...figures };
  const answers = { witnesses: { tone }, votes: [vote], votes_known: true } as Answers;
  const members = [drawn('attended'), drawn('absent'), drawn('put_out', true)];
  const list = { ...witnesses(), members: [...members, witnesses().members[0]!] };
  expect(membersToCall(list, answers).map(({ id }) => id)).toEqual(called);
  expect(membersToCall({ ...list, read_only: true }, answers)).toEqual([]);
});
