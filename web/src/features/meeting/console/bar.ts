/** Chooses what the bar offers: one main act, and two alternatives in fixed places. */
import type { Act, SessionView } from '$lib/api/types';
import { isSecret } from '$features/session/types';
import { tooFewToOpen } from '$features/secret_ballots/box';
import { whyUnheard } from '../telephone/calls';

export interface Bar {
  main: Act | null;
  blocked: SessionView['next']['blocked'];
  /** The left place declines, delays or goes back; the right place moves on. */
  places: [Act | undefined, Act | undefined];
}

const HOLDS_BACK = /^(set-aside-amendment|end-call|extend-vote|void-vote|postpone-item|adjourn)$/;

/** `dues` is a step that the session's own state does not know. */
export function barOf(view: SessionView, dues: Act | null = null): Bar {
  const { act, first, blocked, others } = view.next;
  // Without a chair nothing goes on: taking it comes before all but being counted oneself.
  const vacant = act?.command !== 'check-in' && others.find((one) => one.command === 'take-chair');
  const urgent =
    view.motion?.state === 'open' || /^(check-in|end-leaderless)$/.test(act?.command ?? '');
  const main = vacant || first || (!urgent && (admission(view) ?? dues)) || act;
  const step = act && main !== act && !blocked ? [act] : [];
  const beside = others.filter((one) => one !== main && standsBeside(one, main, view));
  const alternatives = [...step, ...beside, ...(main === act ? withConclusion(view) : [])].filter(
    // The answers to an amendment appear together, so that each has only one place.
    ({ command }) => main === act || !command.endsWith('-amendment'),
  );
  const back = alternatives.filter(({ command }) => HOLDS_BACK.test(command));
  const onward = alternatives.filter((other) => !back.includes(other));
  const previous = others.find(({ command }) => command === 'reopen-item');
  const unheard = main?.code === 'vouch_call' ? whyUnheard(view, main.body.person) : null;
  return {
    main,
    blocked: main === act ? blocked : unheard,
    places: [back[0] ?? previous, onward[0] ?? back[1]],
  };
}

/** A guest who waits online for the current item is admitted before the item goes on. */
function admission(view: SessionView): Act | null {
  const guest = view.guests?.find(({ admitted, in_room, bar }) => !admitted && !in_room && !bar);
  const due = view.stage === 'items' && view.current_item && !view.next.blocked;
  if (!guest || !due || !view.may.includes('answer-guest')) return null;
  return {
    code: 'admit_guest',
    command: 'answer-guest',
    body: { guest: guest.id, admitted: true },
    params: { name: guest.name, organisation: guest.committee },
  };
}

/** Others are at work as they should be: the step waits, and nothing is wrong. */
export const isUnderWay = (blocked: Bar['blocked']) =>
  /^(box_(keying|not_opened|counting)|caller_muted)$/.test(blocked?.code ?? '');

/** What does not stand in the bar is among the other acts. */
function standsBeside(act: Act, main: Act | null, view: SessionView): boolean {
  switch (act.command) {
    case 'give-floor':
    case 'recess':
    case 'reopen-item':
      return false;
    case 'edit-draft':
      return main === view.next.act;
    case 'put-draft':
      return act.code !== 'secret_draft';
    case 'end-floor':
      return !main?.command.endsWith('-floor');
    case 'postpone-item':
    case 'adjourn':
    case 'abandon':
      return !!view.next.blocked && !view.next.first;
    case 'void-vote':
      if (view.motion?.box && tooFewToOpen(view.motion.box)) return true;
      return view.motion?.state !== 'open' || view.next.blocked?.code === 'box_too_few';
    case 'request-box':
      return (
        act.code !== 'rekey_box' ||
        /^box_(key_holders_gone|parts_lost)$/.test(view.next.blocked?.code ?? '')
      );
    default:
      return true;
  }
}

/** A discussion often ends with the chair's conclusion. */
function withConclusion(view: SessionView): Act[] {
  const item = view.items.find((one) => one.item.id === view.current_item)?.item;
  return item?.kind === 'discussion' && !view.floor ? concludeItem(view) : [];
}

/** Ending the item with a conclusion, where ending it is the next step. */
export function concludeItem(view: SessionView): Act[] {
  const { act } = view.next;
  if (act?.command !== 'finish-item' || isSecret(view)) return [];
  // The session's own conclusion has a dialog too, and a press opens only one.
  const then = act.then?.some((one) => one.command === 'conclude') ? [] : act.then;
  return [{ ...act, code: 'conclude_item', then }];
}
