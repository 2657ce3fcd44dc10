import { expect, test } from 'vitest';
import { attendance } from '../mock/attendance';
import { momentAt } from '../src/features/recordings/attendance/chart';
import { Axis } from '../src/features/recordings/attendance/labels';

const LOST = { text: 'Mất kết nối 20:14–20:15', short: 'Mất kết nối' };

test.each([
  ['a wide gap', 40, [], 'Mất kết nối 20:14–20:15'],
  ['a gap that holds only the cause', 65, [], 'Mất kết nối'],
  ['a narrow gap', 78, [], 'Mất kết nối 20:14–20:15 →'],
  ['a narrow gap soon after an outage', 78, [{ start_ms: 30, end_ms: 60 }], 'Mất kết nối →'],
  ['a narrow gap right after an outage', 78, [{ start_ms: 30, end_ms: 76 }], undefined],
])('the label of %s describes no other time', (_, start_ms, outages, expected) => {
  const [label] = new Axis(92, 1).beside([{ ...LOST, start_ms, end_ms: 80 }], outages);
  expect(label?.text).toBe(expected);
});

test('a label never lies over another gap', () => {
  const late = { start_ms: 0, end_ms: 78, text: 'Vào lúc 20:11' };
  const gaps = [{ ...LOST, start_ms: 80, end_ms: 88 }, late];
  const labels = new Axis(92, 1).beside(gaps, gaps);
  expect(labels.map(({ text }) => text)).toEqual(['Vào lúc 20:11']);
});

test('a vote lists the member who dropped out after it had opened', () => {
  const chart = attendance('hop');
  const vote = chart.votes[0]!;
  const member = chart.members.find(({ absences }) => !absences.length)!;
  const gap = { start_ms: vote.start_ms + 1000, end_ms: vote.end_ms + 1000 };
  member.absences = [{ ...gap, cause: 'disconnected', reason: '', missed: '3', brief: false }];
  expect(momentAt(chart, vote.start_ms).away.map((one) => one.member)).toContain(member);
});
