/** What a member can do at this moment of the session: one main act, or what is waited for. */
import type { Motion, SessionView } from '$lib/api/types';
import { isOver } from '$features/session/sessions';

export type Moment =
  | { kind: 'check-in' }
  | { kind: 'vote'; motion: Motion }
  | { kind: 'voted'; motion: Motion }
  | { kind: 'result'; motion: Motion }
  | { kind: 'floor' }
  | { kind: 'follow' }
  | { kind: 'wait'; text: Wait }
  | { kind: 'lead' }
  | { kind: 'over' };

type Wait =
  'waitOpen' | 'waitOthers' | 'waitItem' | 'waitVote' | 'waitConclude' | 'fromServer' | 'checkedIn';

export function moment(view: SessionView): Moment {
  const { stage, me } = view;
  // A secret vote, on paper or on devices, has its own banner.
  const motion = view.motion?.paper ? null : view.motion;
  const may = (command: string) => view.may.includes(command);
  const mine = view.people.find((person) => person.id === me);
  if (isOver({ stage })) return { kind: 'over' };
  // A member who was checked in by telephone is asked to check in on this device too.
  const again = view.telephones && view.next.act?.code === 'check_in';
  if (may('check-in') && mine && (!mine.checked_in || again)) return { kind: 'check-in' };
  if (motion?.state === 'open') {
    if (motion.my_choice) return { kind: 'voted', motion };
    return may('cast-ballot') && mine?.votes
      ? { kind: 'vote', motion }
      : { kind: 'wait', text: 'waitVote' };
  }
  if (motion?.state === 'closed') return { kind: 'result', motion };
  if (me && view.floor?.person === me) return { kind: 'floor' };
  if (stage === 'items' && view.current_item) return { kind: 'follow' };
  // Whoever presides waits for nobody: the way to the console stands above.
  return me && me === view.chair ? { kind: 'lead' } : { kind: 'wait', text: waiting(view) };
}

function waiting(view: SessionView): Wait {
  const mine = view.people.find((person) => person.id === view.me);
  switch (view.stage) {
    case 'open':
    case 'agenda':
    case 'minutes':
    case 'recess':
      return 'fromServer';
    case 'roll_call':
      return mine?.checked_in ? 'checkedIn' : 'waitOthers';
    case 'items':
      return 'waitItem';
    case 'concluding':
      return 'waitConclude';
    default:
      return 'waitOpen';
  }
}
