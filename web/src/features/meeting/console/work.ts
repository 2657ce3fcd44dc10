/** Chooses the console's own work for the stage. Without any, the stage shows what members see. */
import type { LabelledItem, SessionView } from '$lib/api/types';
import { votersInRoom } from '$features/session/console/marks';
import { paperAtHand } from '$features/secret_ballots/paper/paper';
import { contentOf } from '../stage/content';

export type Work =
  | 'waiting'
  | 'roll'
  | 'names' // the meeting room's sheet: the roll, or raised hands
  | 'agenda'
  | 'item' // in one room, where no faces are shown
  | 'motion'
  | 'vote'
  | 'paper'
  | 'score'
  | 'conclusion'
  | 'minutes'
  | 'notice';

export function workOf(view: SessionView): Work | null {
  switch (view.stage) {
    case 'draft':
    case 'convened':
    case 'waiting':
      return 'waiting';
    case 'open':
      return 'roll';
    case 'roll_call':
      return view.mode !== 'online' && view.may.includes('mark-in-room') ? 'names' : 'roll';
    case 'agenda':
      return view.shown ? null : 'agenda';
    case 'items':
      return inItem(view);
    case 'concluding':
      return unscored(view) ? 'score' : 'conclusion';
    case 'minutes':
      return 'minutes';
    case 'recess':
      return null;
    default:
      return 'notice';
  }
}

const unscored = ({ work }: SessionView) => work.sheet.length > 0 && !work.score?.agreed;

function inItem(view: SessionView): Work | null {
  const { motion } = view;
  if (motion?.paper || (motion?.state === 'announced' && paperAtHand(view))) return 'paper';
  if (view.may.includes('enter-hand') && votersInRoom(view).length) return 'names';
  if (motion?.state === 'open' || motion?.state === 'closed') return 'vote';
  const faces = view.mode !== 'in_room';
  if (faces && view.floor) return null;
  const content = contentOf(view);
  const shared = content?.key === 'review' ? null : content;
  if (view.work.score && unscored(view)) return 'score';
  if (shared?.front) return null;
  if (view.work.sheet.length) return 'score';
  if (motion && motion.state !== 'announced') return 'motion';
  return faces || shared ? null : 'item';
}

/** The log ends the last item before the minutes can be read; for people it lasts to the close. */
export function itemAtHand(view: SessionView): LabelledItem | undefined {
  const closing = view.stage === 'concluding' || view.stage === 'minutes';
  const id = closing ? view.work.minutes_item : view.current_item;
  return view.items.find(({ item }) => item.id === id)?.item;
}
