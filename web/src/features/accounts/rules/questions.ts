/** The legal questions of the rules page, and the document that a ruling cites. */
import type { RuleListed, RulesInForce } from '$lib/api/types';
import { t } from '$texts/vi/rulings';

export type Question = RulesInForce['questions'][number] & { rule: RuleListed };

export const questionsOf = ({ questions, rules }: RulesInForce): Question[] =>
  questions.flatMap((question) =>
    rules.filter((rule) => rule.key === question.key).map((rule) => ({ ...question, rule })),
  );

export const itemsOf = (value: string) => value.split(',').filter(Boolean);

/** In the order of the choices, so that ticking an item again is no change. */
export const withItems = ({ choices }: Question, items: string[]) =>
  choices
    .map((choice) => choice.value)
    .filter((item) => items.includes(item))
    .join(',');

export function answerInWords(
  { rule, choices }: Question,
  value: string,
  none = t('question.none'),
): string {
  if (value === rule.value) return rule.words;
  const chosen = choices.filter((choice) => value.split(',').includes(choice.value));
  return chosen.map((choice) => choice.words).join('; ') || none;
}

/** The document that a ruling rests on, as it is typed. */
export interface Paper {
  issuer: string;
  number: string;
  date: string;
  since: string;
  sinceUnreadable?: boolean;
}

/** The fields of a ruling that cite the document; null while it is incomplete. */
export function citation({ issuer, number, date, since, sinceUnreadable }: Paper) {
  if (sinceUnreadable || ![issuer, number, date].every((text) => text.trim())) return null;
  return { issuer, number, date, effective_from: since || date };
}

export const isFixed = ({ rule }: Question) => rule.open_to === 'confirmation';

/** The fixed ones count only where nothing else is left to confirm. */
export const countQuestions = (questions: Question[]) =>
  questions.filter((question) => !isFixed(question)).length || questions.length;
