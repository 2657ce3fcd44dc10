/** Which input each command needs before it is sent. */
import type { Act } from '$lib/api/types';

export type PromptKind =
  | 'nothing'
  | 'confirm' // cannot be taken back
  | 'person'
  | 'reason'
  | 'conclusion' // text that may stay empty
  | 'motion' // text and kind of decision
  | 'matter' // what about whom
  | 'seconds'
  | 'score'
  | 'recess' // its length
  | 'item' // title and place in the agenda
  | 'standing' // who, why, since when, by which document
  | 'adjourn'; // reason and a new time

const ASKS: Record<string, PromptKind> = {
  'name-secretary': 'person',
  'hand-chair': 'person',
  readmit: 'person',
  'add-item': 'item',
  'claim-score': 'score',
  'postpone-item': 'reason',
  'finish-item': 'conclusion',
  conclude: 'conclusion',
  'propose-motion': 'motion',
  'propose-matter': 'matter',
  'open-vote': 'seconds',
  'repeat-vote': 'seconds',
  'put-draft': 'seconds',
  'put-amendment': 'seconds',
  'close-vote': 'confirm',
  'void-vote': 'reason',
  'mark-absent': 'reason',
  remove: 'reason',
  'end-call': 'confirm',
  'note-standing': 'standing',
  abandon: 'reason',
  'end-leaderless': 'reason',
  adjourn: 'adjourn',
  recess: 'recess',
};

const FIELD: Partial<Record<PromptKind, string>> = {
  person: 'person',
  reason: 'reason',
  conclusion: 'text',
  motion: 'text',
  seconds: 'seconds',
};

type Asked = Pick<Act, 'command' | 'body'> & Partial<Pick<Act, 'code' | 'params'>>;

/** The act opens a vote by name or on devices, for the usual time. */
export const opensVote = (code = '') =>
  /^(open_vote|repeat_vote|open_box|repeat_box|put_draft|put_amendment)$/.test(code);

/** The command opens a vote of any kind. */
export const isVoteOpening = (command: string) => ASKS[command] === 'seconds';

/** Whether the usual case holds, in which a dialog would guard nothing. */
function isPlain({ command, code, params }: Asked): boolean {
  switch (command) {
    case 'finish-item':
      return code !== 'conclude_item';
    case 'conclude':
      return code === 'skip_conclusion';
    case 'propose-matter':
      return code === 'propose_secret';
    case 'open-vote':
    case 'repeat-vote':
    case 'put-draft':
    case 'put-amendment':
      // Ballot papers that are handed out settle the list of names for good.
      return opensVote(code) && !params?.doubt && !params?.unheard && !params?.without_device;
    case 'close-vote':
      return params?.not_voted === 0 && params.disconnected === 0 && !params.exposure;
    default:
      return false;
  }
}

/** The body of an act that is sent unasked. An empty reason is refused where one has become due. */
export const plainBody = ({ command, body }: Asked): Record<string, unknown> =>
  isVoteOpening(command) ? { ...body, why_ordinary: '', why_unheard: '' } : body;

/** An act that already names its person or reason goes straight through; texts are always shown. */
export function promptFor(act: Asked): PromptKind {
  if (isPlain(act)) return 'nothing';
  if (act.code === 'secret_draft' || act.code === 'close_leaderless') return 'confirm';
  const wanted = ASKS[act.command] ?? 'nothing';
  const field = FIELD[wanted];
  const always = wanted === 'conclusion' || wanted === 'seconds' || wanted === 'motion';
  if (field && !always && field in act.body) {
    return 'nothing';
  }
  return wanted;
}

/** The catalogue's key: the act's own code, or its command when the server names no code. */
export function codeOf(act: Pick<Act, 'code' | 'command'>): string {
  return act.code || act.command.replaceAll('-', '_');
}
