import { describe, expect, test } from 'vitest';
import { ApiError } from '../src/lib/api/client';
import { Edit } from '../src/lib/state/edit.svelte';
import { merge } from '../src/lib/state/merge';

const rows = (keys: string) => [...keys].map((key) => ({ key, title: key, minutes: 10 }));
const keys = (list: { key: string }[]) => list.map(({ key }) => key).join('');

describe('merging two agendas', () => {
  test.each([
    ['both add an item', 'abx', 'ayb', 'aybx'],
    ['each removes another item', 'b', 'a', ''],
    ['one reorders and one adds', 'ba', 'aby', 'bya'],
    ['one adds and one reorders', 'xab', 'ba', 'xba'],
  ])('%s', (_, mine, theirs, expected) => {
    const { merged, changes } = merge(rows('ab'), rows(mine), rows(theirs));
    expect(keys(merged)).toBe(expected);
    expect(changes.filter((one) => one.conflict)).toEqual([]);
  });

  test('different fields of one item are both kept', () => {
    const [item] = rows('a');
    const { merged } = merge(
      [item],
      [{ ...item!, title: 'Đảng phí' }],
      [{ ...item!, minutes: 25 }],
    );
    expect(merged).toEqual([{ key: 'a', title: 'Đảng phí', minutes: 25 }]);
  });

  test('an item that one changed and the other removed is a conflict', () => {
    const changed = [{ key: 'a', title: 'Đảng phí', minutes: 10 }];
    expect(merge(rows('a'), changed, [])).toMatchObject({
      merged: changed,
      changes: [{ conflict: true }],
    });
    expect(merge(rows('a'), [], changed)).toMatchObject({
      merged: [],
      changes: [{ conflict: true }],
    });
  });

  test('two different orders are a conflict', () => {
    expect(merge(rows('abc'), rows('bac'), rows('acb')).changes).toMatchObject([
      { conflict: true },
    ]);
  });

  test('an item whose save was not acknowledged is not added twice', () => {
    const stored = [{ key: 'stored', title: 'x', minutes: 10 }];
    expect(merge([], rows('x'), stored)).toEqual({ merged: stored, changes: [] });
  });
});

test('checkboxes merge one by one, unless the field is whole', () => {
  const [base, mine, theirs] = [{ of: ['a'] }, { of: [] }, { of: ['a', 'b'] }];
  expect(merge(base, mine, theirs).merged).toEqual({ of: ['b'] });
  expect(merge(base, mine, theirs, { whole: ['of'] }).changes).toMatchObject([{ conflict: true }]);
});

describe('a form that somebody else saves first', () => {
  function opened(theirs: object) {
    let stored = { revision: 1, phone: '091', honour: '' };
    const edit = new Edit(stored, {
      formOf: ({ phone, honour }) => ({ phone, honour }),
      reload: () => stored,
      describe: ({ path, after }) => `${path}: ${after}`,
    });
    stored = { ...stored, ...theirs, revision: 2 };
    const save = () =>
      edit.save(async (form, { revision }) => {
        if (revision !== stored.revision) throw new ApiError('stale_revision', 'stale', 409);
        return (stored = { ...form, revision: revision + 1 });
      });
    return { edit, save, stored: () => stored };
  }

  test('is merged when they changed another field', async () => {
    const { edit, save, stored } = opened({ phone: '098' });
    edit.form.honour = 'Huy hiệu';
    await save();
    expect(stored()).toMatchObject({ phone: '098', honour: 'Huy hiệu' });
    expect(edit.others).toEqual([{ text: 'phone: 098', conflict: false }]);
    expect(edit.dirty).toBe(false);
  });

  test('is refused when they changed the same field, and saved by the next press', async () => {
    const { edit, save, stored } = opened({ phone: '098' });
    edit.form.phone = '097';
    await expect(save()).rejects.toMatchObject({ code: 'edit_conflict' });
    expect([stored().phone, edit.form.phone]).toEqual(['098', '097']);
    expect(edit.others).toEqual([{ text: 'phone: 098', conflict: true }]);
    await save();
    expect(stored().phone).toBe('097');
  });

  test('keeps the other fields when their value is taken', async () => {
    const { edit, save } = opened({ phone: '098' });
    edit.form = { phone: '097', honour: 'Huy hiệu' };
    await expect(save()).rejects.toThrow();
    edit.takeTheirs();
    expect(edit.form).toEqual({ phone: '098', honour: 'Huy hiệu' });
  });

  test('is not replaced by a reload once something is typed', () => {
    const { edit, stored } = opened({ phone: '098' });
    edit.form.phone = '097';
    edit.follow(stored());
    expect(edit.form.phone).toBe('097');
  });
});

test('a newer record is merged in while one types, unless it changes the same field', () => {
  const options = { formOf: (stored: { a: number; b: number }) => stored, describe: () => '' };
  const edit = new Edit({ a: 1, b: 1 }, { ...options, reload: () => undefined });
  edit.form.a = 2;
  expect(edit.absorb({ a: 1, b: 5 })).toBe(true);
  expect(edit.form).toEqual({ a: 2, b: 5 });
  expect(edit.absorb({ a: 3, b: 6 })).toBe(false);
  expect(edit.form).toEqual({ a: 2, b: 5 });
});
