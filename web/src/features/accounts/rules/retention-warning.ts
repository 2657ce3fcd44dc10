/** The warning for a ruling that shortens a retention period. */
import type { RuleListed } from '$lib/api/types';

/** Returns the rule's warning if `value` keeps records for less time than the default, else ''. */
export function retentionWarning(
  { retention_warning: warning }: Pick<RuleListed, 'retention_warning'>,
  value: string,
): string {
  if (!warning || !value.trim()) return '';
  const isShorter =
    warning.below === 'true' ? value === 'false' : Number(value) < Number(warning.below);
  return isShorter ? warning.text : '';
}
