/** Times are those of Việt Nam on every device, and a device abroad is told its own beside. */
import { afterEach, expect, test } from 'vitest';
import { clock, day } from '../src/lib/i18n/format';
import { deviceClock, weekday } from '../src/lib/i18n/written';
import { dayInWords, inWords, localTime, toIso } from '../src/lib/ui/date-input';
import { retitled } from '../src/features/session/agenda';

const EVENING = '2026-12-03T23:30:00+07:00';
const before = process.env.TZ;

afterEach(() => {
  process.env.TZ = before;
});

for (const zone of ['Asia/Ho_Chi_Minh', 'Europe/Amsterdam', 'America/Los_Angeles']) {
  test(`shown and typed times are those of the summons, in ${zone}`, () => {
    process.env.TZ = zone;
    expect([clock(EVENING), day(EVENING), weekday(EVENING)]).toEqual([
      '23:30',
      '03/12/2026',
      'thứ Năm',
    ]);
    expect(localTime(new Date(EVENING))).toBe('2026-12-03T23:30');
    expect(Date.parse(toIso('2026-12-03T23:30'))).toBe(Date.parse(EVENING));
    expect(inWords('2026-12-03T23:30')).toBe('23:30, thứ Năm 03/12/2026');
    expect(dayInWords('2026-12-03')).toBe('thứ Năm 03/12/2026');
  });
}

test('a device abroad is told what its own clock shows', () => {
  process.env.TZ = 'America/Los_Angeles';
  expect(deviceClock(EVENING)).toBe('08:30');
  process.env.TZ = 'Asia/Ho_Chi_Minh';
  expect(deviceClock(EVENING)).toBe('');
});

test('where it is another day then, weekday and date stand with the hour', () => {
  const sunday = '2026-12-20T08:00:00+07:00';
  process.env.TZ = 'America/Los_Angeles';
  expect(deviceClock(sunday)).toBe('17:00, thứ Bảy 19/12/2026');
  process.env.TZ = 'Europe/Berlin';
  expect(deviceClock(sunday)).toBe('02:00');
  expect(deviceClock('2026-12-20T05:00:00+07:00')).toBe('23:00, thứ Bảy 19/12/2026');
});

test('the month in a title follows the day, unless somebody wrote another', () => {
  const moved = (title: string) => retitled(title, '2027-01-03T19:30', '2026-12-05T19:30');
  expect(moved('Sinh hoạt tháng 1 năm 2027')).toBe('Sinh hoạt tháng 12 năm 2026');
  expect(moved('Họp bù tháng 11 năm 2026')).toBe('Họp bù tháng 11 năm 2026');
});
