/** Which input each command needs before it is sent. */
import type { Act, SessionView } from '../../lib/api/types';

export type PromptKind =
  | 'nothing'
  | 'confirm' // cannot be taken back
  | 'person'
  | 'reason'
  | 'conclusion' // text that may stay empty
  | 'motion' // text and kind of decision
  | 'matter' // what about whom
  | 'seconds'
  | 'hand' // person and choice
  | 'standing' // who, why, since when, by which document
  | 'adjourn'; // reason and a new time

const ASKS: Record<string, PromptKind> = {
  'name-secretary': 'person',
  'hand-chair': 'person',
  'give-floor': 'nothing',
  'postpone-item': 'reason',
  'finish-item': 'conclusion',
  conclude: 'conclusion',
  'propose-motion': 'motion',
  'propose-matter': 'matter',
  'open-vote': 'seconds',
  'repeat-vote': 'seconds',
  'close-vote': 'confirm',
  'void-vote': 'reason',
  'enter-hand': 'hand',
  'mark-absent': 'reason',
  remove: 'reason',
  'note-standing': 'standing',
  abandon: 'reason',
  'end-leaderless': 'reason',
  adjourn: 'adjourn',
  close: 'confirm',
};

const FIELD: Partial<Record<PromptKind, string>> = {
  person: 'person',
  reason: 'reason',
  conclusion: 'text',
  motion: 'text',
  seconds: 'seconds',
};

/** An act that already names its person or reason goes straight through; texts are always shown. */
export function promptFor(act: Pick<Act, 'command' | 'body'>): PromptKind {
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

/**
 * Whether a lawful act has its place elsewhere than beside the next step: the floor in its queue,
 * and among other work what ends an open vote without a result.
 */
export const elsewhere = (act: Pick<Act, 'command'>, view: SessionView): boolean =>
  /^(give|end)-floor$/.test(act.command) ||
  (act.command === 'void-vote' && view.motion?.state === 'open');
