/** Formats a session's time, with the device's own time when it is abroad. */
import { texts } from '$lib/i18n';
import { clock, day } from '$lib/i18n/format';
import { deviceClock, weekday } from '$lib/i18n/written';
import { member } from '$texts/vi/member';

const t = texts(member);

/** `19:30`; on a device abroad also what its own clock shows then. */
export function hour(when: string): string {
  const here = deviceClock(when);
  return here ? t('hourAbroad', { time: clock(when), here }) : clock(when);
}

/** `Thứ Năm, 03/12/2026, 19:30`, as a line of its own. */
export function date(when: string): string {
  const name = weekday(when);
  return t('when', {
    weekday: name.charAt(0).toUpperCase() + name.slice(1),
    day: day(when),
    time: hour(when),
  });
}
