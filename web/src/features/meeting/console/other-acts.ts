/** Groups the commands that the bar does not offer. */
import type { SessionView } from '$lib/api/types';
import { codeOf, opensVote } from '$features/session/console/acts';
import type { Pressed } from '$features/session/console/controller.svelte';
import { concludeItem } from './bar';

/** In the dialog's order. A step of the server that is not listed here belongs to `current`. */
const GROUPS = {
  current: ['propose-motion', 'propose-matter'],
  corrections: ['reopen-item', 'add-item', 'readmit'],
  session: [
    'recess',
    'resume',
    'allow-chat',
    'ask-chair',
    'take-chair',
    'hand-chair',
    'note-standing',
  ],
  ending: ['adjourn', 'abandon'],
};
type Group = keyof typeof GROUPS;
const NAMES = Object.keys(GROUPS) as Group[];

const groupOf = ({ command }: Pressed) =>
  NAMES.find((name) => GROUPS[name].includes(command)) ?? 'current';

/** A listed command with its subject; none if it has no subject now. */
function listedAct(view: SessionView, command: string): Pressed[] {
  const item = view.current_item;
  // The server names the item to return to, and the agenda panel has the others.
  if (!view.may.includes(command) || command === 'reopen-item') return [];
  if (command.startsWith('propose-')) return item ? [{ code: '', command, body: { item } }] : [];
  if (command !== 'allow-chat') return [{ code: '', command, body: {} }];
  const allowed = !view.chat_allowed;
  return [{ code: allowed ? 'allow_chat' : 'forbid_chat', command, body: { allowed } }];
}

function steps(view: SessionView): Pressed[] {
  const { act, first, blocked, others } = view.next;
  const step = act && !blocked ? [act] : [];
  const voted = view.motion?.my_choice && view.may.includes('cast-ballot');
  const marked = view.motion?.box?.my_ballot && view.may.includes('show-slip');
  return [
    ...(marked ? [{ code: 'change_slip', command: 'show-slip', body: {} }] : []),
    ...(voted ? [{ code: 'change_ballot', command: 'cast-ballot', body: {} }] : []),
    ...(first ? [first] : []),
    ...step,
    ...step.filter(({ code }) => opensVote(code)).map((vote) => ({ ...vote, code: 'timed_vote' })),
    ...concludeItem(view),
    ...others,
  ];
}

/** The corrections are always complete, so that a chair who has erred has one place to look. */
export function otherActs(view: SessionView, inBar: Pressed[]): { name: Group; acts: Pressed[] }[] {
  const listed = Object.values(GROUPS)
    .flat()
    .flatMap((command) => listedAct(view, command));
  const offered = inBar.filter((act) => groupOf(act) !== 'corrections').map(codeOf);
  const all = [...steps(view), ...listed].filter((act) => !offered.includes(codeOf(act)));
  // Only postponed items can be offered several times under one code.
  const keys = all.map((act) => (act.command === 'start-item' ? act.body.item : codeOf(act)));
  const distinct = all.filter((_, index) => keys.indexOf(keys[index]) === index);
  return NAMES.map((name) => ({
    name,
    acts: distinct.filter((act) => groupOf(act) === name),
  })).filter(({ acts }) => acts.length);
}
