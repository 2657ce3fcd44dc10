/** A voter's marks on a secret slip, and whether they may be sent. Pure. */
import { hasSurplus, type Marks, type Slip } from './slip';

export type { Marks, Slip };

type Kind = 'question' | 'strike' | 'agree' | 'classes';

/** In the order of `Slip.columns` in voting/paper.py. */
export const COLUMNS = {
  question: ['approve', 'disapprove', 'abstain'],
  strike: ['votes'],
  agree: ['agree', 'disagree'],
  classes: ['excellent', 'good', 'fulfilled', 'unfulfilled'],
} as const;

export function kindOf(slip: Slip): Kind {
  if (slip.form !== 'election') return slip.form;
  return hasSurplus(slip) ? 'strike' : 'agree';
}

/** As the paper is handed out: no box marked and no name struck. */
export const unmarked = (slip: Slip): Marks =>
  Array<number | null>(slip.names.length || 1).fill(kindOf(slip) === 'strike' ? 0 : null);

/** A second press takes a mark back, except on a question, which needs an answer. */
export function press(slip: Slip, marks: Marks, row: number, column: number): Marks {
  const cleared = marks[row] === column && kindOf(slip) !== 'question';
  return marks.map((mark, at) => (at !== row ? mark : cleared ? null : column));
}

export interface Finding {
  code: 'unanswered' | 'tooMany' | 'allStruck' | 'fewer' | 'noRow' | 'emptyRows' | 'complete';
  /** `blocked` cannot be sent; `warned` can, once the voter has read why it may be a mistake. */
  level: 'blocked' | 'warned' | 'ready';
  /** Rows with a mark, or names kept. */
  marked: number;
}

export function examine(slip: Slip, marks: Marks): Finding {
  const marked = marks.filter((mark) => mark !== null).length;
  const found = (code: Finding['code'], level: Finding['level']) => ({ code, level, marked });
  const kind = kindOf(slip);
  if (kind === 'strike') {
    if (marked > slip.seats) return found('tooMany', 'blocked');
    if (!marked) return found('allStruck', 'warned');
    return found(marked < slip.seats ? 'fewer' : 'complete', 'ready');
  }
  if (marked === marks.length) return found('complete', 'ready');
  if (kind === 'question') return found('unanswered', 'blocked');
  return found(marked ? 'emptyRows' : 'noRow', 'warned');
}
