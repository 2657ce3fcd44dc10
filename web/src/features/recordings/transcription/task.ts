/**
 * Extracts assignee and deadline from a spoken task. In doubt nothing is guessed: the secretary is
 * asked.
 */
import { OFFSET } from '$lib/i18n/format';
import { bareName } from '$lib/i18n/written';
import { spoken } from '$texts/vi/spoken';
import type { SpokenLine } from './types';

type Said = Pick<SpokenLine, 'text' | 'person' | 'from_ms'>;
type Named = { id: string; name: string; short_name: string };
const HOUR_MS = 3_600_000;
/** A day without a year that lies further ahead is rather one that has passed. */
const AHEAD_MS = 183 * 24 * HOUR_MS;

const spaced = (text: string) =>
  ` ${text
    .normalize('NFC')
    .toLowerCase()
    .replace(/[\s.,;:!?]+/g, ' ')
    .trim()} `;

/** Each is empty where the words leave it open. */
export function taskOf(line: Said, people: Named[]): { person: string; due: string } {
  const text = spaced(line.text);
  const called = people.map(({ id, name, short_name }) => ({
    id,
    name: bareName(name),
    short_name: bareName(short_name),
  }));
  return { person: whom(text, line.person, called), due: deadline(text, line.from_ms) };
}

function whom(text: string, speaker: string | null, people: Named[]): string {
  const whole = people.filter(({ name }) => text.includes(spaced(name)));
  // A family name can be another's given name.
  const rest = whole.reduce((left, { name }) => left.replaceAll(spaced(name), ' | '), text);
  const isCalled = (name?: string) => rest.includes(spaced(`${spoken.comrade} ${name}`));
  // A speaker may leave out the word that tells two members apart, and then means either.
  const called = people.filter(
    ({ short_name }) => isCalled(short_name) || isCalled(short_name.split(' ').at(-1)),
  );
  const found = new Set([...whole, ...called].map((one) => one.id));
  if (text.includes(spaced(spoken.volunteers))) found.add(speaker ?? '');
  return found.size === 1 ? [...found][0]! : '';
}

function deadline(text: string, ms: number): string {
  const found = [...text.matchAll(new RegExp(spoken.deadline, 'g'))];
  if (found.length !== 1) return '';
  const today = new Date(ms + OFFSET * HOUR_MS);
  today.setUTCHours(0, 0, 0, 0);
  const [, said, month = '', year] = found[0]!;
  const ahead = spoken.months.split(' ').indexOf(month);
  const index = ahead < 0 ? number(month) - 1 : today.getUTCMonth() + ahead;
  if (ahead < 0 && !(index >= 0 && index < 12)) return '';
  const day = said ? number(said) : 0; // the month's last
  const due = [0, 1]
    .map((years) => new Date(Date.UTC(today.getUTCFullYear() + years, index + (said ? 0 : 1), day)))
    .find((one) => one >= today && +one - +today <= AHEAD_MS);
  if (!due || (said && due.getUTCDate() !== day)) return '';
  return year && Number(year) !== due.getUTCFullYear() ? '' : due.toISOString().slice(0, 10);
}

/** Up to 39, in figures or as people say it; else NaN. */
function number(text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  const numerals = spoken.numerals.split(' ').map((ways) => ways.split('/'));
  const values = text.split(' ').map((one) => numerals.findIndex((all) => all.includes(one)) + 1);
  if (values.includes(0)) return NaN;
  const [first, last] = [values[0]!, values.at(-1)!];
  return values.length === 1 ? first : (first === 10 ? 10 : 10 * first) + (last % 10);
}
