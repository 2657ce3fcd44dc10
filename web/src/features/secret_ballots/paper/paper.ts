/** Selects the secret ballot that a screen shows, and what it means for the user. */
import type { Motion, PaperVote, SessionView } from '$lib/api/types';
import { t } from '$texts/vi/paper';

export type OnPaper = Motion & { paper: PaperVote };

export const onPaper = (motion: Motion | null | undefined): motion is OnPaper => !!motion?.paper;

/** Also while the votes that prepare it are taken. */
export function paperAtHand(view: SessionView): OnPaper | undefined {
  if (onPaper(view.motion)) return view.motion;
  return view.motions
    .filter(onPaper)
    .filter((one) => one.item_id === view.current_item && !one.paper.replaced)
    .filter((one) => one.state === 'proposed' || one.state === 'void')
    .at(-1);
}

export function forMe(motion: OnPaper, me: string | null): string {
  const { paper, state } = motion;
  const among = (people: string[]) => !!me && people.includes(me);
  if (state === 'announced') return `${motion.arithmetic}.`;
  if (state === 'void') return motion.void_reason;
  if (state === 'closed') {
    if (motion.box?.stage === 'counted') return t('mine.opened');
    if (paper.confirmed_by.length >= paper.confirmations) return t('mine.counted');
    return among(paper.board) ? t('mine.board') : t('mine.wait');
  }
  if (paper.method !== 'paper' && among(paper.voters)) return t(`mine.${paper.method}`);
  if (paper.method === 'devices' && among(paper.without)) return t('mine.absent');
  if (among(paper.without)) return t('mine.afar', { base: motion.base });
  return among(paper.voters) ? t('mine.voter') : t('mine.outside');
}

/** Where the vote stands, in two or three words. */
export const stateOf = ({ state, box }: Motion): string =>
  t(state === 'closed' && box?.stage === 'counted' ? 'state.counted' : `state.${state}`);

export const elected = ({ state, paper }: OnPaper): string[] =>
  paper.names.filter((_, at) => state === 'announced' && paper.rows[at]?.verdict === 'elected');

/** The whole elected board, and those of it who have no part in this count. */
export function boardSentence(paper: PaperVote, name: (person: string) => string): string {
  const { elected_board: all, board, method } = paper;
  const names = (people: string[]) => ({ names: people.map(name).join(', ') });
  if (!all.length) return t('board.none');
  const idle = method === 'either' ? [] : all.filter((one) => !board.includes(one));
  const why = method === 'devices' ? 'board.no_part' : 'board.idle';
  return t('board', names(all)) + (idle.length ? ` ${t(why, names(idle))}` : '');
}

export const PAPERS = ['issued', 'returned', 'valid', 'invalid'] as const;

export const photoOf = (session: string, paper: PaperVote) =>
  `/api/sessions/${session}/tally-sheets/${paper.photo}`;
