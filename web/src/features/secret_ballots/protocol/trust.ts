/** The refusal of a box by this device. */
import { ApiError } from '$lib/api/client';
import { texts } from '$lib/i18n';
import { sha256 } from '$lib/api/canonical';
import { board } from '$texts/vi/board';

type Why = 'key' | 'log' | 'ballots' | 'few' | 'twice';

/** `check` names the check that failed, for whoever reads the source; it holds no value. */
export class Untrusted extends ApiError {
  constructor(
    why: Why,
    readonly check: string,
  ) {
    super('box_untrusted', texts(board)(why), 400);
  }
}

export function insist(holds: unknown, why: Why, check: string): asserts holds {
  if (!holds) throw new Untrusted(why, check);
}

export const textHash = (text: string): Promise<string> => sha256(new TextEncoder().encode(text));
