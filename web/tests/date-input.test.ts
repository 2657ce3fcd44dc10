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

test('the part of the day decides the hour', () => {
  const hours = {
    '7h30 tối': '19:30',
    'Tối 7 giờ rưỡi': '19:30',
    '7:30 PM': '19:30',
    '7:30 CH': '19:30',
    '19h30 tối': '19:30',
    '2 gio chieu': '14:00',
    '7 giờ 30 phút sáng': '07:30',
    '11h trưa': '11:00',
    '12h trưa': '12:00',
    '1h trưa': '13:00',
    '10 giờ đêm': '22:00',
    '12:15 AM': '00:15',
    'thứ Sáu, lúc 8h': '08:00',
    '19h sáng': '',
    '12h đêm': '',
    '8 giờ kém': '',
  };
  for (const [typed, hour] of Object.entries(hours))
    expect(parseDate(`${typed} 4/12/2026`, true).slice(11), typed).toBe(hour);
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
