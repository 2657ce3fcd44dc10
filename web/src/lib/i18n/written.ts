/** Numbers, names, codes and local times as a Vietnamese reader writes them. No first visit needs them. */
import { clock, day, OFFSET, timeZone } from './format';
import { inEnglish } from './language';

/** `thứ Năm`, or `Thursday`. Dates and times are the same in both languages. */
export function weekday(when: string | number | Date, english = inEnglish): string {
  const locale = english ? 'en' : 'vi-VN';
  const name = new Date(when).toLocaleDateString(locale, { timeZone, weekday: 'long' });
  return name.replace(/^Thứ/, 'thứ').replace(/^Chủ nhật$/i, 'Chủ nhật');
}

export const number = (n: number, digits = 0) =>
  new Intl.NumberFormat(inEnglish ? 'en-GB' : 'vi-VN', { maximumFractionDigits: digits }).format(n);

/** `1,2 MB` */
export function bytes(n: number): string {
  if (n < 1024 * 1024) return `${number(Math.max(1, n / 1024))} KB`;
  if (n < 1024 ** 3) return `${number(n / 1024 / 1024, 1)} MB`;
  return `${number(n / 1024 ** 3, 1)} GB`;
}

/** Without the number that the server gives to namesakes: `Lò Văn An (số 4)`, `Lò Văn An (0142)` */
export const bareName = (name: string) => name.replace(/ \((\S+ )?\d+\)$/, '');

/** Family and given name: `Lò Văn Chung` → `LC` */
export function initials(name: string): string {
  const words = name.split(' (')[0]!.trim().split(/\s+/);
  const first = words[0]?.[0] ?? '';
  return words.length > 1 ? (first + (words.at(-1)?.[0] ?? '')).toUpperCase() : first.toUpperCase();
}

/** `7K2M94TX` in groups of four, for reading out */
export const groups = (text: string, size = 4) =>
  text.match(new RegExp(`.{1,${size}}`, 'g'))?.join(' ') ?? text;

/** `7K2M 94TX`: eight characters of the ballot's hash, easy to read out, in Crockford's base 32. */
export function ballotCode(hash: string): string {
  const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
  const bits = BigInt(`0x${hash.slice(0, 10)}`);
  let code = '';
  for (let i = 7; i >= 0; i--) code += alphabet[Number((bits >> BigInt(5 * i)) & 31n)];
  return `${code.slice(0, 4)} ${code.slice(4)}`;
}

/**
 * What this device's own clock shows then, with weekday and date if those are others than in
 * Việt Nam; empty if it shows the time of Việt Nam.
 */
export function deviceClock(when: string | Date): string {
  const minutes = new Date(when).getTimezoneOffset() + 60 * OFFSET;
  const here = new Date(new Date(when).getTime() - minutes * 60_000);
  if (!minutes) return '';
  return day(here) === day(when) ? clock(here) : `${clock(here)}, ${weekday(here)} ${day(here)}`;
}
