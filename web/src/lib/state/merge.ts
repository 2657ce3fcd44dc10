/** Three-way merge of two edits of one form. */

/** One thing that the other person changed. */
export interface Change {
  /** Field names, and the `key` of a row. A list's own path stands for the order of its rows. */
  path: string[];
  /** Undefined for a row that they added. */
  before: unknown;
  /** Undefined for a row that they removed. */
  after: unknown;
  /** Both changed it, to different values. */
  conflict: boolean;
}

export interface MergeOptions {
  /** Whose value a conflict gets; one's own by default. */
  prefer?: 'mine' | 'theirs';
  /** Fields whose parts must not be merged separately. */
  whole?: readonly string[];
}

type Fields = Record<string, unknown>;
type Row = Fields & { key: string };

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isRows = (value: unknown): value is Row[] => Array.isArray(value) && value.every(isFields);
const isTable = (value: unknown) => Array.isArray(value) && value.some(Array.isArray);

export const equal = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

const keysOf = (rows: Row[]) => rows.map((row) => row.key);
const rowOf = (rows: Row[], key: string) => rows.find((row) => row.key === key);
const content = (row: Row) => ({ ...row, key: undefined, id: undefined });

/** `order` with the other keys of `more`, each after the key that precedes it there. */
function interleave(order: string[], more: string[]): string[] {
  const all = [...order];
  more.forEach((key, at) => {
    if (!all.includes(key)) all.splice(all.indexOf(more[at - 1] ?? '') + 1, 0, key);
  });
  return all;
}

/**
 * Objects merge by field, lists of objects by each row's `key`, and lists of strings as sets.
 * A list of lists is taken whole.
 * `changes` lists what `theirs` changed and `mine` does not have already.
 */
export function merge<Form>(
  base: Form,
  mine: Form,
  theirs: Form,
  { prefer = 'mine', whole = [] }: MergeOptions = {},
): { merged: Form; changes: Change[] } {
  const changes: Change[] = [];

  function choose<T>(path: string[], before: T, own: T, after: T): T {
    if (equal(after, before) || equal(after, own)) return own;
    const conflict = !equal(own, before);
    changes.push({ path, before, after, conflict });
    return conflict && prefer === 'mine' ? own : after;
  }

  function mergeRows(path: string[], before: Row[], own: Row[], after: Row[]): Row[] {
    // A save whose response was lost has stored one's own new rows under other keys.
    const added = after.filter((row) => !rowOf(before, row.key) && !rowOf(own, row.key));
    const rows = own.map((row) => {
      const twin = added.findIndex((other) => equal(content(other), content(row)));
      return twin < 0 || rowOf(before, row.key) ? row : added.splice(twin, 1)[0]!;
    });
    const shared = (list: Row[]) =>
      keysOf(list).filter((key) => [before, rows, after].every((one) => rowOf(one, key)));
    const order = choose(path, shared(before), shared(rows), shared(after));
    return interleave(interleave(order, keysOf(rows)), keysOf(after))
      .map((key) =>
        mergeAny([...path, key], rowOf(before, key), rowOf(rows, key), rowOf(after, key)),
      )
      .filter((row): row is Row => row !== undefined);
  }

  function mergeAny(path: string[], before: unknown, own: unknown, after: unknown): unknown {
    if (equal(after, before) || isTable(after) || whole.includes(path.join('.'))) {
      return choose(path, before, own, after);
    }
    if (isFields(before) && isFields(own) && isFields(after)) {
      const field = (name: string) =>
        mergeAny([...path, name], before[name], own[name], after[name]);
      return Object.fromEntries(
        Object.keys({ ...own, ...after }).map((name) => [name, field(name)]),
      );
    }
    if (isRows(before) && isRows(own) && isRows(after)) return mergeRows(path, before, own, after);
    if (Array.isArray(before) && Array.isArray(own) && Array.isArray(after)) {
      if (!equal(own, after)) changes.push({ path, before, after, conflict: false });
      const removed = (one: unknown) =>
        before.includes(one) && !(own.includes(one) && after.includes(one));
      return [...new Set([...after, ...own])].filter((one) => !removed(one));
    }
    return choose(path, before, own, after);
  }

  return { merged: mergeAny([], base, mine, theirs) as Form, changes };
}
