/** The words for the state of a device's line. */
import { texts } from '$lib/i18n';
import { roomLine } from '$texts/vi/room-line';
import type { Line } from './line';
import type { Notice } from './notice';

const t = texts(roomLine);
const URGENT: Line[] = ['pageLost', 'offline', 'lost', 'blocked', 'unexplained', 'reconnecting'];
/** The page works, and only media is missing. */
const WITHOUT_MEDIA: Line[] = ['server', 'blocked', 'unexplained', 'reconnecting', 'joining'];

/**
 * `votes`: the reader is a member. An unheard speaker is told by `OwnSpeech` or `OutageBanner`,
 * which know what becomes of their words.
 */
export function lineNotice(line: Line, votes: boolean): Notice | null {
  if (line === 'fine' || line === 'unheard') return null;
  const stillVotes = votes && WITHOUT_MEDIA.includes(line) ? t('stillVotes') : '';
  return {
    title: t(`${line}Title`),
    text: `${t(`${line}Why`)} ${stillVotes}`.trim(),
    urgent: URGENT.includes(line),
    minor: line === 'somePaused',
  };
}
