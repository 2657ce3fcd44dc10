/** The months, written as `2026-12`, that a session can count for. */
import { texts } from '$lib/i18n';
import { writtenMonth } from '$lib/i18n/month';
import { convene } from '$texts/vi/convene';

export const monthInWords = (month: string): string =>
  texts(convene)('draft.month.value', { month: writtenMonth(month) });

/** The month of `starts`, its neighbours and the `chosen` one, in order. */
export function monthsNear(starts: string, chosen = ''): string[] {
  const near = (starts ? [-1, 0, 1] : []).map((step) => {
    const first = new Date(`${starts.slice(0, 7)}-01T00:00Z`);
    first.setUTCMonth(first.getUTCMonth() + step);
    return first.toISOString().slice(0, 7);
  });
  return [...new Set([...near, chosen])].filter(Boolean).sort();
}
