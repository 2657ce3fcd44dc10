/** Parses and formats dates between Vietnamese notation and `2026-12-03T19:30`. */
import { clock, day, OFFSET } from '../i18n/format';
import { weekday } from '../i18n/written';
import { foldText } from '../i18n/search';

const KEPT = /^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d):(\d\d))?$/;
const DAY = /(\d{1,2})\s*[/.-]\s*(\d{1,2})\s*[/.-]\s*(\d{4})/;
const HOUR = /^\D*?(\d{1,2})\s*(?:[:.]\s*(\d\d)|(?:gio|h|g)\s*(\d\d)?)\D*$/;
/** Each part of the day, with its first and last hour. SA and CH are Windows' AM and PM. */
const DAY_PARTS: [RegExp, number, number][] = [
  [/(\b|\d)(sang|sa|am)\b/, 0, 11],
  [/(\b|\d)trua\b/, 10, 14],
  [/(\b|\d)(chieu|ch|pm)\b/, 12, 23],
  [/(\b|\d)(toi|dem)\b/, 17, 23],
];
/** What a numeric keyboard without signs can write: 03122026, and 1930 after it. */
const DIGITS = /^(\d\d)(\d\d)(\d{4})\s*(?:(\d\d)(\d\d))?$/;

const two = (n: number) => String(n).padStart(2, '0');

/** `19:30` for "7 giờ rưỡi tối"; '' for no time, or one that contradicts its part of the day. */
function parseTime(typed: string): string {
  const text = foldText(typed);
  const [, written, colon, word] = HOUR.exec(text) ?? [];
  const minute = colon ?? word ?? (text.includes('ruoi') ? '30' : '00');
  if (written === undefined || +written > 23 || +minute > 59 || text.includes('kem')) return '';
  const part = DAY_PARTS.find(([name]) => name.test(text));
  const meant = part && +written <= 12 ? [+written % 12, (+written % 12) + 12] : [+written];
  const hour = meant.find((one) => !part || (part[1] <= one && one <= part[2]));
  return hour === undefined ? '' : `${two(hour)}:${minute}`;
}

/** What was meant, or '' when it is no day (with `hour`: no day and hour) that there is. */
export function parseDate(typed: string, hour: boolean): string {
  const text = typed
    .trim()
    .replace(DIGITS, (_, d: string, m: string, y: string, h, min) =>
      h ? `${d}/${m}/${y} ${h}:${min}` : `${d}/${m}/${y}`,
    );
  const kept = KEPT.exec(text);
  const found = DAY.exec(text);
  if (!kept && !found) return '';
  const [y, m, d] = (kept ? kept.slice(1, 4) : found!.slice(1).reverse()).map(Number);
  const date = new Date(Date.UTC(y!, m! - 1, d));
  if (date.getUTCMonth() !== m! - 1 || date.getUTCDate() !== d) return '';
  const day = `${y}-${two(m!)}-${two(d!)}`;
  const rest = kept
    ? kept[4]
      ? `${kept[4]}:${kept[5]}`
      : ''
    : text.replace(found![0], ' ').trim();
  if (!hour) return rest ? '' : day;
  const time = parseTime(rest);
  return time && `${day}T${time}`;
}

export function formatDate(value: string): string {
  const [, y, m, d, h, min] = KEPT.exec(value) ?? [];
  return y ? `${d}/${m}/${y}${h ? ` ${h}:${min}` : ''}` : '';
}

/** The moment that a field's `2026-12-03T19:30` means: it is Vietnamese time on every device. */
export const moment = (local: string): Date => new Date(`${local}+0${OFFSET}:00`);

/** `2026-12-03T19:30`, the time of Việt Nam, for a `When` field. */
export const localTime = (when: Date): string =>
  new Date(when.getTime() + OFFSET * 3600_000).toISOString().slice(0, 16);

/** The moment that a `When` field tells, in ISO 8601. */
export const toIso = (local: string): string => moment(local).toISOString();

/** What a `When` field holds, in words. */
export const inWords = (local: string): string =>
  Number.isNaN(Date.parse(local))
    ? ''
    : `${clock(moment(local))}, ${weekday(moment(local))} ${day(moment(local))}`;

/** The same of a day. */
export const dayInWords = (date: string): string =>
  Number.isNaN(Date.parse(date))
    ? ''
    : `${weekday(moment(`${date}T12:00`))} ${day(moment(`${date}T12:00`))}`;
