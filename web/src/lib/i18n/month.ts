/** Months as the reader's language writes them. */
import { inEnglish } from './language';

/** Writes `2027-01` as `01/2027`, or in English as `January 2027`. */
export function writtenMonth(month: string): string {
  const [year, number] = month.split('-');
  return inEnglish ? `${monthName(Number(number))} ${year}` : `${number}/${year}`;
}

/** Writes the first month as `1`, or in English as `January`. */
export function monthName(number: number): string {
  if (!inEnglish) {
    return String(number);
  }
  return new Date(2000, number - 1).toLocaleDateString('en', { month: 'long' });
}
