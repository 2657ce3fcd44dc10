/**
 * Derives the tour's step from the session and from what is on the screen.
 *
 * Nothing counts presses, so the strip stays right after a reload or a detour.
 */
import type { SessionView } from '$lib/api/types';
import type { Role, TextKey } from './tour';

type StepName<Key = TextKey> = Key extends `step.${infer Name}` ? Name : never;

export interface Step {
  name: StepName;
  /** Its place among the role's steps; 0 for a detour. */
  number: number;
  /** The CSS selector of the button to press. Without it, the visitor waits or chooses. */
  button?: string;
}

export const STEP_COUNT: Record<Role, number> = { chair: 8, member: 6, officer: 5 };

const DIALOG = 'dialog[open]';
const BAR_BUTTON = '.bar .acts .primary';
const STRIP_LINK = '[data-step] a.named';
const ROOM_BUTTON = '.room .foot .primary';

const step = (number: number, name: StepName, button?: string): Step => ({ number, name, button });
const shows = (selector: string) => !!findVisible(selector);
const isFilled = (selector: string) => !!document.querySelector<HTMLInputElement>(selector)?.value;
const roleLink = (role: Role) => `[data-tour-role="${role}"]`;

export const findVisible = (selector: string) =>
  [...document.querySelectorAll<HTMLElement>(selector)].find((element) => element.offsetHeight);

/** The step that any role can meet: the second factor is asked for again. */
export function factorStep(): Step | null {
  const code = `${DIALOG} input[autocomplete="one-time-code"]`;
  if (!shows(code)) return null;
  return isFilled(code)
    ? step(0, 'codeFilled', `${DIALOG} form .primary`)
    : step(0, 'code', `${DIALOG} form .quiet`);
}

function ballotStep(number: number, view: SessionView): Step | null {
  const [begin, choice] = [`${DIALOG} .begin .primary`, `${DIALOG} .option`];
  if (shows(begin)) return step(number, 'readBallot', begin);
  if (shows(`${choice}.on`)) return step(number, 'send', `${DIALOG} .send .primary`);
  if (shows(choice)) return step(number, 'choose');
  if (shows(`${DIALOG} .vote`)) return step(number, 'loading');
  const back = `${DIALOG} .foot .gap ~ .primary`;
  if (shows(back)) return step(number, 'receipt', back);
  const isBallot =
    view.motion?.state === 'open' && findVisible(DIALOG)?.ariaLabel === view.motion.text;
  return isBallot ? step(number, 'loading') : null;
}

const itemKind = (view: SessionView) =>
  view.items.find(({ item }) => item.id === view.current_item)?.item.kind;
const result = (view: SessionView) => (view.motion?.passed ? 'adopted' : 'rejected');

/** By the code of the act that the chair's bar offers. */
const CHAIR_STEPS: Partial<Record<string, [number, StepName]>> = {
  start_roll_call: [1, 'start_roll_call'],
  own_check_in: [1, 'check_in'],
  finish_roll_call: [2, 'finish_roll_call'],
  approve_agenda: [3, 'approve_agenda'],
  put_draft: [5, 'put_draft'],
  cast_ballot: [5, 'cast_ballot'],
  close_vote: [5, 'close_vote'],
  announce: [5, 'announce'],
  give_floor: [6, 'give_floor'],
  conclude: [7, 'conclude'],
  agree_minutes: [7, 'agree_minutes'],
  close: [7, 'close'],
};

export function chairStep(view: SessionView): Step {
  if (view.stage === 'closed') {
    const sign = `${BAR_BUTTON}[href$="/ky"]`;
    if (shows(sign)) return step(8, 'toSigning', sign);
    return step(8, 'closed', roleLink('officer'));
  }
  if (shows(DIALOG)) return ballotStep(5, view) ?? chairDialogStep();
  const { first, act, blocked } = view.next;
  if (view.floor) return step(6, 'speaking');
  if (!first && blocked)
    return view.stage === 'roll_call' ? step(2, 'counting') : step(0, 'blocked');
  const code = (first ?? act)?.code ?? '';
  if (code === 'close_vote' && act?.params?.not_voted) return step(5, 'voting');
  if (code === 'finish_item') {
    if (itemKind(view) === 'report') return step(4, 'report', BAR_BUTTON);
    if (itemKind(view) === 'vote') return step(6, result(view), BAR_BUTTON);
    return step(7, 'conclude', BAR_BUTTON);
  }
  const [number, name] = CHAIR_STEPS[code] ?? [0, 'other'];
  return step(number, name, BAR_BUTTON);
}

/** Only the dialogs that the tour itself leads to are explained. */
function chairDialogStep(): Step {
  const submit = `${DIALOG} .foot .primary`;
  return shows(`${submit}.conclude`) ? step(7, 'conclusion', submit) : step(0, 'dialog');
}

export function signingStep(): Step {
  const [password, next] = ['main input[autocomplete="current-password"]', 'main form .primary'];
  if (!shows('main.ready')) return step(8, 'sealing');
  if (!shows('main form')) return step(8, 'signed', roleLink('officer'));
  if (!shows(password)) return step(8, 'read', next);
  return isFilled(password) ? step(8, 'sign', next) : step(8, 'password', 'main form button.quiet');
}

export function memberStep(view: SessionView): Step {
  if (view.stage === 'closed') return step(6, 'closed', roleLink('officer'));
  if (shows(DIALOG)) return ballotStep(3, view) ?? step(0, 'dialog');
  const { me, motion, floor, stage } = view;
  if (view.next.act?.code === 'check_in') return step(1, 'check_in', ROOM_BUTTON);
  if (view.next.act?.code === 'cast_ballot') return step(3, 'cast_ballot', ROOM_BUTTON);
  if (stage === 'roll_call' || stage === 'agenda') return step(1, 'counting');
  if (stage === 'concluding' || stage === 'minutes') return step(6, 'minutes');
  if (stage !== 'items') return step(1, 'waiting');
  if (floor?.person === me) return step(itemKind(view) === 'discussion' ? 5 : 0, 'floor');
  switch (itemKind(view)) {
    case 'report':
      return step(2, 'listen');
    case 'vote':
      if (motion?.state === 'announced') return step(4, result(view));
      return step(3, motion ? 'voting' : 'draft');
    case 'discussion':
      if (me && view.queue.includes(me)) return step(5, 'queued');
      if (view.contributions?.some(({ person }) => person === me))
        return floor ? step(5, 'speaking') : step(6, 'minutes');
      return step(5, 'hand', '.room [data-control="hand"]');
    default:
      return step(0, 'loading');
  }
}

export function officerStep(own: boolean): Step {
  const [open, purpose] = ['.player .closed .button', `${DIALOG} .purpose`];
  const recording = '#dossier-tab-ban-ghi';
  if (shows(purpose)) return step(2, 'purpose', purpose);
  if (shows(DIALOG)) return step(0, 'dialog');
  if (shows('.answers .answer')) return step(1, own ? 'ownVerdict' : 'verdict', STRIP_LINK);
  if (shows('#dossier-van-ban')) return step(4, 'documents', STRIP_LINK);
  if (shows('#dossier-tong-quan') || !shows(recording)) return step(0, 'loading');
  if (!shows('#dossier-ban-ghi')) return step(0, 'otherTab', recording);
  if (!shows('.viewer.open')) return step(2, 'recording', open);
  return step(3, 'playback', '#dossier-tab-van-ban');
}

export function alterStep(): Step {
  const untried = '.alter .untried';
  if (!shows('.alter .copy') || shows('.copy.checking')) return step(5, 'loading');
  if (!shows(untried)) return step(5, 'audited', BAR_BUTTON);
  return step(5, shows('.copy.bad') ? 'found' : 'alter', untried);
}

/** The numbers and names that the steps' sentences use. */
export const factsOf = ({ quorum, motion, floor, people }: SessionView) => ({
  present: quorum.present,
  base: quorum.base,
  needed: motion?.needed ?? quorum.needed_half,
  cast: motion?.cast ?? 0,
  approve: motion?.approve ?? 0,
  disapprove: motion?.disapprove ?? 0,
  speaker: people.find(({ id }) => id === floor?.person)?.name ?? '',
});
