/** Parses and formats dates between Vietnamese notation and `2026-12-03T19:30`. */
import { OFFSET } from '../i18n/format';

const KEPT = /^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d):(\d\d))?$/;
const DAY = /(\d{1,2})\s*[/.-]\s*(\d{1,2})\s*[/.-]\s*(\d{4})/;
const HOUR = /^\D*?(\d{1,2})\s*(?:[:.]\s*(\d\d)|(?:h|g|giờ)\s*(\d\d)?)\D*$/i;
/** What a numeric keyboard without signs can write: 03122026, and 1930 after it. */
const DIGITS = /^(\d\d)(\d\d)(\d{4})\s*(?:(\d\d)(\d\d))?$/;

const two = (n: number) => String(n).padStart(2, '0');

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
  const [, h, colon, word] = HOUR.exec(rest) ?? [];
  if (h === undefined || +h > 23 || +(colon ?? word ?? 0) > 59) return '';
  return `${day}T${two(+h)}:${colon ?? word ?? '00'}`;
}

export function formatDate(value: string): string {
  const [, y, m, d, h, min] = KEPT.exec(value) ?? [];
  return y ? `${d}/${m}/${y}${h ? ` ${h}:${min}` : ''}` : '';
}

/** The moment that a field's `2026-12-03T19:30` means: it is Vietnamese time on every device. */
export const moment = (local: string): Date => new Date(`${local}+0${OFFSET}:00`);
