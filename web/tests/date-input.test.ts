import { expect, test } from 'vitest';
import { parseDate, formatDate } from '../src/lib/ui/date-input';

test('a day is read as people here write it', () => {
  for (const typed of ['03/12/2026', '3.12.2026', ' 3-12-2026 ', '03122026', '2026-12-03'])
    expect(parseDate(typed, false), typed).toBe('2026-12-03');
});

test('a moment is read with its hour before or after the day', () => {
  const same = ['03/12/2026 19:30', '3/12/2026 19h30', '19 giờ 30, 3/12/2026', '03122026 1930'];
  for (const typed of [...same, '2026-12-03T19:30'])
    expect(parseDate(typed, true), typed).toBe('2026-12-03T19:30');
  expect(parseDate('3/12/2026 8h', true)).toBe('2026-12-03T08:00');
});

test('what is no day, or has no hour, is not guessed', () => {
  for (const typed of ['', '31/02/2026', '12/31/2026', '3/12/26', '3/12/2026 19:30'])
    expect(parseDate(typed, false), typed).toBe('');
  for (const typed of ['3/12/2026', '3/12/2026 25:00', '3/12/2026 19:75', '19:30'])
    expect(parseDate(typed, true), typed).toBe('');
});

test('a value is shown day first, in 24 hours', () => {
  expect(formatDate('2026-12-03T19:30')).toBe('03/12/2026 19:30');
  expect(formatDate('2026-12-03')).toBe('03/12/2026');
  expect(formatDate('')).toBe('');
});
