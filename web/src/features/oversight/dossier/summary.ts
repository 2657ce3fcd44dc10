/** Decides what of the three answers shows without a press. */
import type { Answer, Ground } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { answers as words } from '$texts/vi/answers';

/** Leaves out what the list of points says, so that nothing stands twice. */
export function withoutPoints(answer: Answer, points: readonly Ground[]): Answer {
  const isListed = ({ sentence }: Ground) => points.some((point) => point.sentence === sentence);
  const causes = answer.grounds.filter((ground) => ground.tone === answer.tone && isListed(ground));
  const repeats = causes.some(({ sentence }) => answer.sentence.startsWith(sentence));
  return {
    ...answer,
    sentence: repeats ? texts(words)('points.below', { n: causes.length }) : answer.sentence,
    grounds: answer.grounds.filter((ground) => !isListed(ground)),
  };
}

/** Leaves out the counts of checked and unchecked files, which a running check has outdated. */
export const withoutFileCounts = (answer: Answer): Answer => ({
  ...answer,
  sentence: answer.tone === 'open' ? '' : answer.sentence,
  grounds: answer.grounds.filter(
    ({ tone, sentence }) =>
      !['open', 'good'].includes(tone) || !/\d\/\d+ (tệp|(\w+ )?files)/.test(sentence),
  ),
});
