/** Chooses what the bar offers, and in which of its three places. */
import type { Act, SessionView } from '$lib/api/types';
import { isSecret } from '$features/session/types';
import { tooFewToOpen } from '$features/secret_ballots/box';
import { whyUnheard } from '../telephone/calls';

export interface Bar {
  /** The act that the bar describes and draws in red. None while the chair only has to listen. */
  main: Act | null;
  blocked: SessionView['next']['blocked'];
  /**
   * The left place declines or delays. The middle place has what is due before the session's step,
   * or else an alternative to it. The right place has that step, whichever act is red.
   */
  places: [Act | undefined, Act | undefined, Act | undefined];
}

const HOLDS_BACK = /^(set-aside-amendment|end-call|extend-vote|void-vote|postpone-item|adjourn)$/;

/** `dues` is a step that the session's own state does not know. A `compact` console is a phone's. */
export function barOf(view: SessionView, dues: Act | null = null, compact = false): Bar {
  const { act, blocked, others } = view.next;
  const isOnTile = ({ command }: Act) => command === 'end-floor' && speakerHasTile(view, compact);
  const listens = !!view.next.first && isOnTile(view.next.first);
  const due = listens ? admission(view) : dueFirst(view, dues);
  const main = due ?? (listens ? null : act);
  const toRoom = others.find(({ code }) => code === 'check_in_to_room');
  if (toRoom && main?.command === 'check-in') {
    const online = { ...main, code: 'check_in_online' };
    return { main: online, blocked: null, places: [undefined, toRoom, online] };
  }
  const beside = others.filter(
    (one) => one !== main && !isOnTile(one) && standsBeside(one, main, view),
  );
  const alternatives = [...beside, ...(main === act ? withConclusion(view) : [])];
  const back = alternatives.filter(({ command }) => HOLDS_BACK.test(command));
  const onward = alternatives.filter((other) => !back.includes(other));
  const alternative = onward[0] ?? back[1];
  const unheard = main?.code === 'vouch_call' ? whyUnheard(view, main.body.person) : null;
  return {
    main,
    blocked: main === act ? blocked : unheard,
    places: act ? [back[0], due ?? alternative, act] : [back[0], alternative, due ?? undefined],
  };
}

/** The speaker's tile has the button that ends their turn. */
function speakerHasTile(view: SessionView, compact: boolean): boolean {
  const people = [...view.people, ...(view.guest_people ?? [])];
  const speaker = people.find(({ id }) => id === view.floor?.person);
  // The tile outlasts a drop, during which ending the turn would lose what the speaker says.
  const isInBrowser = !!speaker?.connected || speaker?.attendance === 'dropped';
  return !compact && view.mode !== 'in_room' && speaker?.place === 'remote' && isInBrowser;
}

/** What is due before the session's step, if anything. */
function dueFirst(view: SessionView, dues: Act | null): Act | null {
  const { act, first, others } = view.next;
  // Without a chair nothing goes on: taking it comes before all but being counted oneself.
  const vacant = act?.command !== 'check-in' && others.find((one) => one.command === 'take-chair');
  return vacant || first || admission(view) || (isUrgent(view) ? null : dues);
}

const isUrgent = (view: SessionView) =>
  view.motion?.state === 'open' || /^(check-in|end-leaderless)$/.test(view.next.act?.command ?? '');

/** A guest who waits online for the current item is admitted before the item goes on. */
function admission(view: SessionView): Act | null {
  const guest = view.guests?.find(({ admitted, in_room, bar }) => !admitted && !in_room && !bar);
  const due = view.stage === 'items' && view.current_item && !view.next.blocked;
  if (!guest || !due || isUrgent(view) || !view.may.includes('answer-guest')) return null;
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
    case 'check-in':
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
    case 'extend-vote':
      return main?.command !== 'extend-vote';
    case 'void-vote':
      if (main?.code === 'await_voters') return true;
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
