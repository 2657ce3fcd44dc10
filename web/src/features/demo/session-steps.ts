/** The steps of the chair's and the member's tours. */
import type { SessionView } from '$lib/api/types';
import { shows } from './screen.svelte';
import {
  ballotStep,
  BAR_BUTTON,
  DIALOG,
  isFilled,
  OFFICER_LINK,
  routineStep,
  spokenStep,
  step,
  type Step,
} from './steps';

const ROOM_BUTTON = '.room .foot .primary';

/** By the code of the act that the chair's bar offers. */
const CHAIR_STEPS: Partial<Record<string, Step>> = {
  finish_roll_call: step(1, 'finish_roll_call', BAR_BUTTON),
  approve_agenda: routineStep(2, 'agenda', BAR_BUTTON),
  take_amendment: step(3, 'take_amendment', BAR_BUTTON),
  put_draft: step(4, 'put_draft', BAR_BUTTON),
  cast_ballot: step(4, 'cast_ballot', BAR_BUTTON),
  close_vote: step(4, 'close_vote', BAR_BUTTON),
  announce: step(5, 'announce', BAR_BUTTON),
  conclude: step(6, 'conclude', BAR_BUTTON),
  agree_minutes: step(6, 'agree_minutes', BAR_BUTTON),
  close: routineStep(6, 'close', BAR_BUTTON),
};

const resultOf = (view: SessionView) => (view.motion?.passed ? 'adopted' : 'rejected');

/** The part of the session that is going on, for a visitor who has nothing to press. */
function partOf(view: SessionView): Step {
  const { stage, motion, floor } = view;
  if (stage === 'roll_call') return step(1, 'counting');
  if (stage === 'agenda') return step(2, 'agenda');
  if (stage === 'concluding' || stage === 'minutes') return step(6, 'minutes');
  if (stage !== 'items') return step(1, 'waiting');
  if (motion?.state === 'announced') return step(5, resultOf(view));
  if (motion) return step(4, 'voting');
  if (view.items.every(({ state }) => state === 'done')) return step(6, 'minutes');
  if (floor) return step(3, 'speaking');
  if (view.drafts?.some(({ version }) => version > 1)) return step(3, 'amended');
  return view.contributions?.length ? step(3, 'debate') : step(2, 'report');
}

function listeningStep(view: SessionView): Step {
  const { number, name } = partOf(view);
  return spokenStep(number, name);
}

export function chairStep(view: SessionView, isSpeaking: boolean): Step {
  if (view.stage === 'closed') {
    const sign = `${BAR_BUTTON}[href$="/ky"]`;
    return shows(sign) ? routineStep(7, 'toSigning', sign) : step(7, 'closed', OFFICER_LINK);
  }
  if (shows(DIALOG)) return ballotStep(4, view) ?? chairDialogStep();
  const { first, act, blocked } = view.next;
  const code = (first ?? act)?.code ?? '';
  if (code === 'own_check_in') return step(1, 'own_check_in', BAR_BUTTON);
  if (isSpeaking || view.floor) return listeningStep(view);
  if (!first && blocked) {
    const endsByItself = view.stage === 'roll_call' || view.queue.length > 0;
    return endsByItself ? partOf(view) : step(0, 'blocked');
  }
  if (code === 'close_vote' && act?.params?.not_voted) return partOf(view);
  if (code === 'finish_item') return step(5, resultOf(view), BAR_BUTTON);
  if (code === 'give_floor') {
    return step(3, view.contributions?.length ? 'second_hand' : 'first_hand', BAR_BUTTON);
  }
  return CHAIR_STEPS[code] ?? step(0, 'other', BAR_BUTTON);
}

/** Only the dialogs that the tour itself leads to are explained. */
function chairDialogStep(): Step {
  const conclude = `${DIALOG} .foot .primary.conclude`;
  return shows(conclude) ? step(6, 'conclusion', conclude) : step(0, 'dialog');
}

export function signingStep(): Step {
  const password = 'main input[autocomplete="current-password"]';
  const next = 'main form .primary';
  if (!shows('main.ready')) return step(7, 'sealing');
  if (!shows('main form')) return step(7, 'signed', OFFICER_LINK);
  if (!shows(password)) return routineStep(7, 'read', next);
  if (!isFilled(password)) return routineStep(7, 'password', 'main form button.quiet');
  return step(7, 'sign', next);
}

export function memberStep(view: SessionView, isSpeaking: boolean): Step {
  if (view.stage === 'closed') return step(6, 'closed', OFFICER_LINK);
  const ballot = shows(DIALOG) ? ballotStep(4, view) : null;
  if (ballot) return ballot;
  // The room opens the result and the minutes by itself.
  const isAfterVote = view.motions.some(({ state }) => state === 'closed' || state === 'announced');
  if (shows(DIALOG) && !isAfterVote) return step(0, 'dialog');
  if (view.next.act?.code === 'check_in') return step(1, 'check_in', ROOM_BUTTON);
  if (view.next.act?.code === 'cast_ballot') return step(4, 'cast_ballot', ROOM_BUTTON);
  if (view.floor?.person === view.me) return step(3, 'floor');
  return isSpeaking ? listeningStep(view) : partOf(view);
}
