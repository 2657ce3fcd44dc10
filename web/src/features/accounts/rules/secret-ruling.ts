/** One document allows secret ballots on devices and lifts the bar on some kinds of decision. */
import type { RuleListed, RulingBody } from '$lib/api/types';

export const METHOD_RULE = 'online.secret_ballot_allowed';
/** Each lists kinds that stay barred. */
export const BAR_RULES = ['online.barred_contents', 'online.paper_only'];

const kindsOf = (rule: RuleListed) => rule.choices.map((one) => one.value);

/** The rules say what is barred; a document says what is allowed. */
export const liftedBy = (bars: RuleListed[]): string[] =>
  bars.flatMap((rule) => kindsOf(rule).filter((kind) => !rule.value.split(',').includes(kind)));

/**
 * Only the rules that change, so that the document is not cited for the others. A binding ruling
 * takes all: another server below knows nothing of what was lifted here before.
 */
export function barSettings(
  bars: RuleListed[],
  lifted: string[],
  binding = false,
): RulingBody['settings'] {
  const before = liftedBy(bars);
  return bars
    .filter(
      (rule) =>
        binding || kindsOf(rule).some((kind) => before.includes(kind) !== lifted.includes(kind)),
    )
    .map((rule) => ({
      key: rule.key,
      value: kindsOf(rule)
        .filter((kind) => !lifted.includes(kind))
        .join(','),
    }));
}
