/** The shape and the limits of a draft resolution while it is edited. */
export type PartKind = 'section' | 'paragraph' | 'point';
export type Rows = { text: string; columns: number; rows: number }[][];
export interface EditedPart {
  id: string;
  kind: PartKind;
  text: string;
  parent?: string | null;
  label?: string | null;
  rows?: Rows | null;
}
export interface EditedTask {
  id: string;
  person: string | null;
  text: string;
  due: string | null;
  /** The part that it belongs to. It then has no `text`. */
  part?: string | null;
  /** The vote waits until somebody confirms it. */
  unsettled?: boolean | null;
}
export interface EditedText {
  title: string;
  parts: EditedPart[];
  tasks: EditedTask[];
}

/** Characters, as in server/session/log/resolution.py. */
export const MOST = { title: 300, label: 40, part: 4000, task: 1000 };

/** Random, so that two editors never give the same one, nor one that a comment still names. */
export const newId = (): string =>
  `n${[...crypto.getRandomValues(new Uint8Array(5))].map((n) => (n % 36).toString(36)).join('')}`;
