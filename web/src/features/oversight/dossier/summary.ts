/** Decides what of the three answers shows without a press. */
import type { Answer, Answers, Ground } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { answers as words } from '$texts/vi/answers';
import { QUESTIONS, warns } from '$features/verify/verdict';

/** Characters in two lines under a headline. */
const LONGEST = 100;
/** Neutral grounds that report an event of this session which has no chapter. */
const INCIDENTS = ['marked_away', 'not_voted', 'reworded', 'new_key', 'speech_lost'];

/**
 * The answer's first sentence. A long warning stands in full beside the player instead, and a long
 * list of quotations among the grounds.
 */
export function shortSentence(answer: Answer): string {
  const first = /^(?:“[^”]*”|[^“])*?\.(?= [\p{Lu}\d“]|$)/u.exec(answer.sentence)?.[0];
  const sentence = first ?? answer.sentence;
  const n = answer.grounds.filter(warns).length;
  if (sentence.length <= LONGEST) return sentence;
  return n ? texts(words)('warnings.below', { n }) : sentence.replace(/: “.*”\.$/, '.');
}

/** Leaves out the counts of checked and unchecked files, which a running check has outdated. */
export const withoutFileCounts = (answer: Answer): Answer => ({
  ...answer,
  sentence: answer.tone === 'open' ? '' : answer.sentence,
  grounds: answer.grounds.filter(
    ({ tone, sentence }) => !['open', 'good'].includes(tone) || !/\d\/\d+ tệp/.test(sentence),
  ),
});

/** Every warning and incident that the short sentences do not already give in full. */
export function warningsOf(answers: Answers): Ground[] {
  const shown = QUESTIONS.map((question) => shortSentence(answers[question]));
  return QUESTIONS.flatMap((question) => answers[question].grounds)
    .filter((ground) => warns(ground) || INCIDENTS.includes(ground.code))
    .filter(({ sentence }) => !shown.includes(sentence))
    .filter(({ sentence }, at, all) => all.findIndex((same) => same.sentence === sentence) === at);
}
