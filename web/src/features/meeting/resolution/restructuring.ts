/** The editor's changes to a draft's tree. A part always takes its descendants with it. */
import { loggedTask } from '$features/session/protocol/draft';
import { newId } from '$features/session/draft/editing';
import type { EditedPart, EditedText, PartKind } from '$features/session/draft/editing';
import { inTreeOrder, isFootnote, piecesOf, subtree } from '$features/session/draft/tree';
import { areSiblings, renumbered } from './numbering';

type Parts = readonly EditedPart[];
const FIRST = { section: 'I.', point: '1.', paragraph: '' };

const lastOf = (parts: Parts, fits: (part: EditedPart) => unknown) => parts.filter(fits).at(-1);
const parentOf = (parts: Parts, part: EditedPart) => parts.find((one) => one.id === part.parent);
const endOf = (parts: Parts, { id }: EditedPart) => parts.indexOf(subtree(parts, id).at(-1)!) + 1;
const spliced = (parts: Parts, at: number, added: Parts) => [
  ...parts.slice(0, at),
  ...added,
  ...parts.slice(at),
];
const inserted = (parts: Parts, at: number, like: Omit<EditedPart, 'id' | 'text'>, text = '') => {
  const { kind, parent, label } = like;
  return renumbered(parts, spliced(parts, at, [{ id: newId(), kind, text, parent, label }]));
};

/** The part with the label of its siblings of that kind, so that it joins their list. */
function styled(parts: Parts, part: EditedPart, otherwise = FIRST[part.kind]): EditedPart {
  const model = lastOf(parts, (one) => one.kind === part.kind && areSiblings(one, part));
  return { ...part, label: part.kind === 'paragraph' ? otherwise : (model?.label ?? otherwise) };
}

/** The parent of a part's list: the part, or its sentence that introduces the list. */
function listHolder(parts: Parts, part: EditedPart): EditedPart {
  const leads = parts.filter((one) => one.parent === part.id && !one.label);
  return (
    [part, ...leads].find(({ id }) => parts.some((one) => one.parent === id && one.label)) ?? part
  );
}

export function withChild(parts: Parts, part: EditedPart): EditedPart[] {
  const holder = listHolder(parts, part);
  const model = lastOf(parts, (one) => one.parent === holder.id && one.label);
  const label = { section: '1.', point: 'a)', paragraph: part.label === '-' ? '+' : '-' }[
    part.kind
  ];
  const kind = part.kind === 'section' ? 'point' : 'paragraph';
  return inserted(parts, endOf(parts, holder), model ?? { kind, label, parent: part.id });
}

/** A new part of the same kind after the last descendant; after a heading, its first point. */
export function withNext(parts: Parts, part: EditedPart, text = ''): EditedPart[] {
  if (part.kind === 'section') {
    const point = styled(parts, { ...part, kind: 'point', parent: part.id });
    return inserted(parts, parts.indexOf(part) + 1, point, text);
  }
  const like = isFootnote(part) ? { ...part, parent: part.id, label: '' } : part;
  return inserted(parts, endOf(parts, part), like, text);
}

/** A new last section, or a new last point of the last section. */
export function withLast(parts: Parts, kind: PartKind): EditedPart[] {
  const section = lastOf(parts, (one) => one.kind === 'section');
  const point = (section ? subtree(parts, section.id) : parts).find((one) => one.kind === 'point');
  const parent = kind === 'section' ? section?.parent : (point?.parent ?? section?.id);
  const like = styled(parts, { id: '', text: '', kind, parent });
  const last =
    lastOf(parts, (one) => one.kind === kind && areSiblings(one, like)) ??
    section ??
    lastOf(parts, (one) => !one.parent && !isFootnote(one));
  return inserted(parts, last ? endOf(parts, last) : 0, like);
}

/** Divides a part at the cursor. The id stays with the words that lead to the sub-items. */
export function split(parts: Parts, part: EditedPart, cursor: number): EditedPart[] {
  const [head, tail] = [part.text.slice(0, cursor).trimEnd(), part.text.slice(cursor).trimStart()];
  const leads = part.kind !== 'section' && subtree(parts, part.id).length > 1;
  const above = tail && (!head || leads) && !isFootnote(part);
  const kept = { ...part, text: above ? tail : head };
  const rest = parts.map((one) => (one === part ? kept : one));
  return above ? inserted(rest, rest.indexOf(kept), part, head) : withNext(rest, kept, tail);
}

/** Swaps a part with its sibling. At the end of a section it passes into the next one. */
export function moved(parts: Parts, part: EditedPart, by: 1 | -1): EditedPart[] {
  const [, ...below] = subtree(parts, part.id);
  const rest = parts.filter((one) => one !== part && !below.includes(one));
  const put = (at: number, own = part) => renumbered(parts, spliced(rest, at, [own, ...below]));
  const beside = (row: EditedPart, among: Parts) => among[among.indexOf(row) + by];
  const next = beside(
    part,
    parts.filter((one) => areSiblings(one, part)),
  );
  if (next && (next.kind !== 'section' || part.kind === 'section')) {
    return put(by > 0 ? endOf(rest, next) : rest.indexOf(next));
  }
  const parent = parentOf(parts, part);
  const peers = (row: EditedPart) =>
    parts.filter(
      (one) => one.kind === 'section' && !one.parent === !row.parent && rest.includes(one),
    );
  const into = next ?? (parent?.kind === 'section' && beside(parent, peers(parent)));
  if (!into) return [...parts];
  const own = styled(rest, { ...part, parent: into.id }, part.label!);
  return put(by > 0 ? rest.indexOf(into) + 1 : endOf(rest, into), own);
}

export const without = (parts: Parts, gone: Parts): EditedPart[] =>
  renumbered(
    parts,
    parts.filter((one) => !gone.some(({ id }) => id === one.id)),
  );

/** Changes a part's kind. A heading takes in the parts that follow it, or gives them back. */
export function withKind(parts: Parts, part: EditedPart, kind: PartKind): EditedPart[] {
  const at = parts.indexOf(part);
  const earlier = parts.slice(0, at);
  const section = lastOf(earlier, (one) => one.kind === 'section' && endOf(parts, one) >= at);
  const point = lastOf(earlier, (one) => one.kind === 'point' && endOf(parts, one) >= at);
  const parent = {
    section: section?.parent,
    point: section?.id,
    paragraph: (point ?? section)?.id,
  };
  const own = styled(earlier, { ...part, kind, parent: parent[kind] });
  const changed = parts.map((one) => (one === part ? own : one));
  for (const [n, one] of [...parts.entries()].slice(at + 1)) {
    if (one.kind === 'section' || isFootnote(one)) break;
    const outer = !one.parent || earlier.some(({ id }) => id === one.parent);
    if (kind === 'section' && outer) changed[n] = { ...one, parent: part.id };
    if (part.kind === 'section' && one.parent === part.id)
      changed[n] = { ...one, parent: section?.id };
  }
  return renumbered(parts, inTreeOrder(changed));
}

/** The text to send, without empty lines. `merged` is another person's version that it includes. */
export function filled({ title, parts, tasks }: EditedText, merged?: Parts): EditedText {
  const ordered = inTreeOrder(parts);
  const says = (part: EditedPart) =>
    part.text.trim() || part.rows || (part.kind === 'section' && piecesOf(part.label).before);
  const kept = ordered.filter((part) =>
    (part.label ? subtree(ordered, part.id) : [part]).some(says),
  );
  const keptParent = (part: EditedPart): EditedPart['parent'] => {
    const parent = parentOf(parts, part);
    return parent && !kept.includes(parent) ? keptParent(parent) : part.parent;
  };
  return {
    title: title.trim(),
    parts: renumbered(merged ?? ordered, kept).map((part) => {
      const { id, kind, text, label, rows } = part;
      return { id, kind, text, parent: keptParent(part), label, rows };
    }),
    tasks: tasks
      .filter((task) =>
        task.part
          ? kept.some(({ id }) => id === task.part)
          : task.text.trim() || task.person || task.due,
      )
      .map(loggedTask),
  };
}
