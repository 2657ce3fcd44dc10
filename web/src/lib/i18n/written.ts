/** Numbers, names and groups of digits as a Vietnamese reader writes them. */

export const number = (n: number, digits = 0) =>
  new Intl.NumberFormat('vi-VN', { maximumFractionDigits: digits }).format(n);

/** `1,2 MB` */
export function bytes(n: number): string {
  if (n < 1024 * 1024) return `${number(Math.max(1, n / 1024))} KB`;
  if (n < 1024 ** 3) return `${number(n / 1024 / 1024, 1)} MB`;
  return `${number(n / 1024 ** 3, 1)} GB`;
}

/** As `_LETTERED` in server/base/names.py. */
const LETTERED = /^(\S+ (?!văn |thị )\S+ [bcdđgh]|(\S+ ){3,}[a-eđgh])$/i;

/** Vietnamese call a person by the last word, with a namesake's letter: `Sen`, `An B` */
export const givenName = (name: string) =>
  name
    .trim()
    .split(/\s+/)
    .slice(LETTERED.test(name) ? -2 : -1)
    .join(' ');

/** Family and given name: `Lò Văn Chung` → `LC` */
export function initials(name: string): string {
  const words = name.trim().split(/\s+/);
  const first = words[0]?.[0] ?? '';
  return words.length > 1 ? (first + (words.at(-1)?.[0] ?? '')).toUpperCase() : first.toUpperCase();
}

/** `7K2M94TX` in groups of four, for reading out */
export const groups = (text: string, size = 4) =>
  text.match(new RegExp(`.{1,${size}}`, 'g'))?.join(' ') ?? text;
