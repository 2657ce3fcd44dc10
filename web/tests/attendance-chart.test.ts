import { expect, test } from 'vitest';
import { attendance } from '../mock/attendance';
import { momentAt } from '../src/features/recordings/attendance/chart';
import { Axis } from '../src/features/recordings/attendance/labels';

test('a gap that cost a ballot keeps a short label where the full one has no room', () => {
  const gap = { start_ms: 80, end_ms: 88, text: 'Mất kết nối 20:14–20:15' };
  const late = { start_ms: 0, end_ms: 78, text: 'Vào lúc 20:11' };
  const texts = (short = '') =>
    new Axis(92, 1).beside([{ ...gap, short }, late]).map(({ text }) => text);
  expect(texts()).toEqual(['Vào lúc 20:11']);
  expect(texts('Mất kết nối')).toContain('Mất kết nối');
});

test('a vote lists the member who dropped out after it had opened', () => {
  const chart = attendance('hop');
  const vote = chart.votes[0]!;
  const member = chart.members.find(({ absences }) => !absences.length)!;
  const gap = { start_ms: vote.start_ms + 1000, end_ms: vote.end_ms + 1000 };
  member.absences = [{ ...gap, cause: 'disconnected', reason: '', missed: '3', brief: false }];
  expect(momentAt(chart, vote.start_ms).away.map((one) => one.member)).toContain(member);
});
