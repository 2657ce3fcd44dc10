/** What an announced vote decided, in the words that every screen puts first. */
import type { Motion, SessionView } from '$lib/api/types';
import { t } from '$texts/vi/result';

export interface Outcome {
  words: string;
  /** `mixed`: there is one verdict for each name, none for the whole. */
  kind: 'passed' | 'rejected' | 'mixed';
}

export function outcomeOf(motion: Motion, people: SessionView['people']): Outcome {
  const { paper } = motion;
  if (paper?.form === 'classes') return { words: t('classed'), kind: 'mixed' };
  if (paper?.form === 'election') {
    const names = paper.names
      .filter((_, at) => paper.rows[at]?.verdict === 'elected')
      .map((id) => people.find((person) => person.id === id)?.name);
    return names.length
      ? { words: t('elected', { names: names.join(', ') }), kind: 'passed' }
      : { words: t('nobodyElected'), kind: 'rejected' };
  }
  const kind = motion.passed ? 'passed' : 'rejected';
  return { words: t(kind), kind };
}
