/**
 * Dates and times as a Vietnamese reader writes them.
 *
 * Times are those of Việt Nam, as in summons and minutes, wherever the device is.
 */

const LOCALE = 'vi-VN';
export const timeZone = 'Asia/Ho_Chi_Minh';
/** Hours that Việt Nam is before UTC; there is no summer time. */
export const OFFSET = 7;

type When = string | number | Date;
const date = (when: When) => new Date(when);

const made = new Map<string, Intl.DateTimeFormat>();
function inVietnam(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = JSON.stringify(options);
  let format = made.get(key);
  if (!format) made.set(key, (format = new Intl.DateTimeFormat(LOCALE, { timeZone, ...options })));
  return format;
}

/** `19:30` */
export const clock = (when: When) =>
  inVietnam({ hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }).format(date(when));

/** `20:31:07` */
export const clockSeconds = (when: When) =>
  inVietnam({ hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' }).format(
    date(when),
  );

/** `03/12/2026` */
export const day = (when: When) =>
  inVietnam({ day: '2-digit', month: '2-digit', year: 'numeric' }).format(date(when));

/** `2:05`, or `1:02:05` from an hour on */
export function duration(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  const two = (n: number) => String(n).padStart(2, '0');
  const [h, m, s] = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60, whole % 60];
  return h ? `${h}:${two(m)}:${two(s)}` : `${m}:${two(s)}`;
}
