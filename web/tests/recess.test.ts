import { expect, test } from 'vitest';
import type { ItemState, Recess, SessionView } from '$lib/api/types';
import { recessTimes, stepAfterRecess } from '$features/meeting/recess/recess';
import { baseView } from './views';

const at = (time: string) => `2026-12-03T${time}+07:00`;
const recess: Recess = { began_at: at('20:25:00'), planned_end: at('20:35:00'), resumes_to: null };

test.each([
  ['20:24:58', 'Còn 10:00', 0],
  ['20:30:00', 'Còn 5:00', 0.5],
  ['20:35:20', 'Đã đến giờ', 1],
  ['20:37:30', 'Đã quá 2 phút', 1],
])('at %s a recess until 20:35 says "%s"', (now, left, elapsedShare) => {
  const times = recessTimes(recess, Date.parse(at(now)));
  expect(times).toMatchObject({ time: '20:35', progress: { left, elapsedShare } });
});

test('a recess without a length shows when it began', () => {
  const times = recessTimes({ ...recess, planned_end: null }, Date.parse(at('20:30:00')));
  expect(times).toEqual({ caption: 'Nghỉ từ lúc', time: '20:25', progress: null });
});

test('the step after a recess follows from the stage that it interrupts', () => {
  const after = (resumes_to: Recess['resumes_to'], changes: Partial<SessionView> = {}) =>
    stepAfterRecess({ ...baseView(), recess: { ...recess, resumes_to }, ...changes });
  const all = (state: ItemState['state']) => baseView().items.map((item) => ({ ...item, state }));
  expect(after('items').itemId).toBe(baseView().current_item);
  expect(after('items', { current_item: null, items: all('waiting') }).itemId).toBe('i1');
  expect(after('items', { current_item: null, items: all('done') }).title).toMatch('Kết luận');
  expect(after('agenda').title).toMatch('chương trình');
  expect(after('concluding').title).toMatch('biên bản');
  expect(after('minutes', { minutes_agreed: true }).title).toBe('Bế mạc');
});
