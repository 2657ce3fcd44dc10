/** What the three answers ask of an officer: the one next step, and what speaks against accepting. */
import type { Answer, Answers, Ground } from '$lib/api/types';

export const QUESTIONS = ['lawful', 'intact', 'witnesses'] as const;
export type Question = (typeof QUESTIONS)[number];

export const warns = ({ tone }: Pick<Ground, 'tone'>) => tone === 'bad' || tone === 'doubt';

/** The grounds that an answer's sentence does not state: those to show, and those for its fold. */
export function splitGrounds({ grounds, sentence }: Answer) {
  const unstated = grounds.filter((ground) => !sentence.includes(ground.sentence));
  const isShown = (ground: Ground) => warns(ground) || ground.point;
  return { shown: unstated.filter(isShown), folded: unstated.filter((ground) => !isShown(ground)) };
}

/** The answers that nobody should accept unawares, worst first. Silence of members is not one. */
export function concernsOf(answers: Answers | null): Question[] {
  if (!answers) return [];
  const having = (tone: Answer['tone']) => QUESTIONS.filter((one) => answers[one].tone === tone);
  const matters = (question: Question) =>
    question === 'intact' ||
    answers.points.some(
      (point) => point.question === question && (point.affects || point.tone === 'open'),
    );
  return [...having('bad'), ...having('doubt'), ...having('open').filter(matters)];
}

export interface Situation {
  answers: Answers | null;
  disputes: number;
  /** A finding has been sent to the cell. */
  asked: boolean;
  toRemind: number;
  /** Since the members were first asked. */
  invitedHours: number;
  unheard: number;
}

/** Before that, a reminder would only repeat a message that has just arrived. */
const HOURS_TO_ANSWER = 24;

export type Step =
  | { act: 'wait' | 'disputes' | 'remind' | 'invited' | 'listen' | 'accept' }
  | { act: 'return' | 'ask' | 'witnesses' | 'decide'; about: Question };

export function nextStep(now: Situation): Step {
  // Before a return, whose note the cell reads: it must not learn of a dispute by accident.
  if (now.disputes) return { act: 'disputes' };
  if (!now.answers) return { act: 'wait' };
  const { answers } = now;
  const concerns = concernsOf(answers);
  const [worst] = concerns;
  if (worst && answers[worst].tone === 'bad') return { act: 'return', about: worst };
  if (now.unheard) return { act: 'listen' };
  if (worst && worst !== 'witnesses' && warns(answers[worst]) && !now.asked)
    return { act: 'ask', about: worst };
  const silent = now.toRemind && answers.witnesses.tone !== 'good';
  if (silent && now.invitedHours >= HOURS_TO_ANSWER) return { act: 'remind' };
  if (concerns.includes('witnesses')) return { act: 'witnesses', about: 'witnesses' };
  if (worst) return { act: 'decide', about: worst };
  return { act: silent ? 'invited' : 'accept' };
}
