/** Draft resolutions before the opening: the server's models, and pure functions on them. */
import type { components } from '$lib/api/schema';
import type { Change } from '$lib/state/merge';
import { t as before } from '$texts/vi/draft-before';
import { t } from '$texts/vi/draft-editor';
import { fieldValue, t as edit } from '$texts/vi/edit';
import { newId, type EditedText } from '$features/session/draft/editing';
import { labelled, namesOf } from '$features/session/draft/tree';

type S = components['schemas'];
export type PreparedDrafts = S['PreparedDrafts'];
export type PreparedDraft = S['PreparedDraft'];
export type DraftComment = S['DraftComment'];

/** In the place of a part's id: the whole draft. */
export const WHOLE = '~all';

export const edited = (text: PreparedDraft['text']): EditedText => ({
  title: text?.title ?? '',
  parts: [...(text?.parts ?? [])],
  tasks: [...(text?.tasks ?? [])],
});

/** With the `key` by which `merge` knows a row, and with the fields in one order. */
export const keyed = ({ title, parts, tasks }: EditedText) => ({
  title,
  parts: labelled(parts).map(({ id, kind, text, parent = null, label, rows = null }) => ({
    key: id,
    id,
    kind,
    text,
    parent,
    label,
    rows,
  })),
  tasks: tasks.map(({ id, person, text, due, part = null, unsettled = null }) => ({
    key: id,
    id,
    person,
    text,
    due,
    part,
    unsettled,
  })),
});

/** What a comment can be about, by id, in the order of the text. */
export function places({ parts, tasks }: EditedText): { id: string; name: string; text: string }[] {
  const names = namesOf(parts);
  return [
    { id: WHOLE, name: before('comment.whole'), text: '' },
    ...parts.map(({ id, text }, at) => ({ id, name: names[at]!, text })),
    ...tasks.map(({ id, text }, at) => ({ id, name: t('task', { number: at + 1 }), text })),
  ];
}

/** Comments that stand under no part or task of `text`. */
export function unplaced(comments: readonly DraftComment[], text: EditedText): DraftComment[] {
  const ids = new Set([...text.parts, ...text.tasks].map((row) => row.id));
  return comments.filter((one) => !ids.has(one.part_id));
}

/**
 * An imported text in the place of `old`. A row keeps the id of the old row that has its words, or
 * else of the only one that begins alike, so that comments and differences follow it.
 */
export function replacing(old: EditedText, imported: EditedText): EditedText {
  function withIds<Row extends { id: string; text: string }>(was: Row[], rows: Row[]): Row[] {
    const free = new Set(was);
    const take = (fits: (row: Row) => boolean, onlyOne: boolean) => {
      const [first, second] = [...free].filter(fits);
      return first && !(onlyOne && second) && free.delete(first) ? first.id : undefined;
    };
    const begin = (row: Row) => row.text.split(/\s+/, 4).join(' ');
    const same = rows.map((row) => take((one) => one.text === row.text, false));
    return rows.map((row, at) => ({
      ...row,
      id: same[at] ?? take((one) => begin(one) === begin(row), true) ?? newId(),
    }));
  }
  const parts = withIds(old.parts, imported.parts);
  const ids = new Map(imported.parts.map(({ id }, at) => [id, parts[at]!.id]));
  return {
    title: imported.title,
    parts: parts.map((part) => (part.parent ? { ...part, parent: ids.get(part.parent) } : part)),
    tasks: [
      ...withIds(
        old.tasks.filter((task) => !task.part),
        imported.tasks,
      ).map((task) => (task.part ? { ...task, part: ids.get(task.part) } : task)),
      // A point that is still there keeps its task, unless the new text brings its own tasks.
      ...old.tasks.filter(
        (task) => !imported.tasks.length && parts.some(({ id }) => id === task.part),
      ),
    ],
  };
}

/** Another person's change, in words. */
export function describeChange({ path: [list, key], before: was }: Change, theirs: EditedText) {
  if (list === 'title') return fieldValue(t('title'), theirs.title);
  if (!key) return edit('field', { label: t('order'), value: edit('changed') });
  const place = places(theirs).find((one) => one.id === key);
  return place
    ? fieldValue(`${place.name}, ${edit(was === undefined ? 'added' : 'changed')}`, place.text)
    : fieldValue(`${before('draft')}, ${edit('removed')}`, (was as { text: string }).text);
}
