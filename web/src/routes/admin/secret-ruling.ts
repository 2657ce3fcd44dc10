/** One document allows secret ballots on devices and lifts the bar on some kinds of decision. */
import type { RuleListed, RulingBody } from '$lib/api/types';

export const METHOD_RULE = 'online.secret_ballot_allowed';
export const BARS_RULE = 'online.barred_contents';

/** The rule lists what is barred; a document says what is allowed. */
export const liftedBy = (bars: RuleListed): string[] =>
  bars.choices.map((one) => one.value).filter((kind) => !bars.value.split(',').includes(kind));

/** Nothing if the bars stay as they are, so that the document is not cited for them. */
export function barSettings(bars: RuleListed, lifted: string[]): RulingBody['settings'] {
  const before = liftedBy(bars);
  if (before.length === lifted.length && before.every((kind) => lifted.includes(kind))) return [];
  const barred = bars.choices.map((one) => one.value).filter((kind) => !lifted.includes(kind));
  return [{ key: bars.key, value: barred.join(',') }];
}
