/** A draft resolution as it is drawn. Labels and runs come from the server. */
import { textOf, type Amendment, type Draft, type Run, type VersionText } from '../protocol/draft';
import { t } from '$texts/vi/draft-text';
import type { EditedPart, Rows } from './editing';
import { namesOf } from './tree';

export type { Run };

interface Row {
  id: string;
  text: string;
  /** The text with its changes; without them, `text` is drawn. */
  runs?: readonly Run[];
  change?: 'kept' | 'changed' | 'inserted' | 'deleted';
  moved?: boolean;
}

export interface ShownPart extends Row, EditedPart {
  old_label?: string | null;
  old_rows?: Rows | null;
}

export interface ShownTask extends Row {
  /** Of the person in charge; empty if the text names nobody. */
  name: string;
  due: string | null;
  part?: string | null;
  /** Of its part. */
  place?: string;
  unsettled?: boolean | null;
  old_name?: string;
  old_due?: string | null;
}

export const changed = ({ runs, change = 'kept', moved = false }: Omit<Row, 'id'>): boolean =>
  moved || change !== 'kept' || !!runs?.some((run) => run.kind !== 'kept');

/** `old` replaced by `now`, either of which may be empty. */
export function replaced(old: string, now: string): Run[] {
  const runs: Run[] = [
    { kind: 'deleted', text: old },
    { kind: 'inserted', text: now },
  ];
  return old === now ? [{ kind: 'kept', text: now }] : runs.filter((run) => run.text);
}

/** By id, how a sentence names each part and task, such as `Điểm 2 phần I`. */
export function placesOf(text: VersionText): Map<string, string> {
  const { parts, tasks } = textOf(text);
  return new Map([
    ...namesOf(parts).map((name, at) => [parts[at]!.id, name] as const),
    ...tasks.map(({ id }, at) => [id, t('taskPlace', { number: at + 1 })] as const),
  ]);
}

/** The part under which an amendment is drawn; null for above the first. */
export function anchorOf(draft: Draft, amendment: Amendment): string | null {
  const drawn = (id: string | null) => draft.parts.some((part) => part.id === id);
  return [amendment.part, amendment.after].find(drawn) ?? null;
}

interface Focus {
  key: string;
  part: string | null;
  amendment?: string;
}

/** The amendment that the reader's next step decides, else the newest thing that happened. */
export function focusOf(draft: Draft, deciding: unknown): Focus {
  const due = draft.amendments.find((one) => one.id === deciding);
  if (due)
    return { key: `${due.id}@${draft.version}`, part: anchorOf(draft, due), amendment: due.id };
  const version = draft.versions.at(-1)!;
  const waiting = draft.amendments.filter((one) => one.fate === 'open');
  const newest = waiting.at(-1);
  if (newest && Date.parse(newest.at) >= Date.parse(version.at)) {
    return { key: newest.id, part: anchorOf(draft, newest), amendment: newest.id };
  }
  const made = draft.amendments.find((one) => one.id === version.amendment);
  const part = draft.parts.find((one) => one.changed_in === version.number)?.id;
  return { key: `v${version.number}`, part: part ?? (made ? anchorOf(draft, made) : null) };
}
