// @vitest-environment happy-dom
import { flushSync } from 'svelte';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Me } from '../src/lib/api/types';
import { Edit } from '../src/lib/state/edit.svelte';
import { self } from '../src/lib/state/me.svelte';
import {
  eraseOldUnsent,
  eraseOwnUnsent,
  keepUnsent,
  keepUnsentEdit,
} from '../src/lib/state/unsent.svelte';

const signIn = (account_id: string) => self.take({ account_id } as Me);

/** A reload opens the form again without closing it. */
function openForm(typed?: string) {
  const form = $state({ text: '' });
  const destroy = $effect.root(() =>
    keepUnsent(
      'note',
      () => form.text,
      (kept) => (form.text = kept),
    ),
  );
  flushSync(() => (form.text = typed ?? form.text));
  return { text: form.text, close: () => Promise.resolve(destroy()) };
}

beforeEach(() => {
  vi.useRealTimers();
  localStorage.clear();
  signIn('sen');
});

test('text returns only to its account, also after the sign-in expired', async () => {
  const form = openForm('Ý kiến');
  self.take(null);
  await form.close();
  signIn('loi');
  expect(openForm().text).toBe('');
  signIn('sen');
  expect(openForm().text).toBe('Ý kiến');
});

test.each<[string, () => unknown]>([
  ['emptying the form', () => openForm('')],
  ['closing the form', () => openForm().close()],
  ['signing out', eraseOwnUnsent],
  ['a week', () => vi.setSystemTime(Date.now() + 8 * 24 * 3_600_000)],
])('nothing is left after %s', async (_, act) => {
  openForm('Ý kiến');
  eraseOldUnsent();
  expect(localStorage.length).toBe(1);
  await act();
  eraseOldUnsent();
  expect(localStorage.length).toBe(0);
});

test('a restored edit keeps and shows what somebody else saved meanwhile', () => {
  function openEdit(record: { title: string; text: string }) {
    const edit = new Edit(record, {
      formOf: (stored) => stored,
      reload: () => record,
      describe: ({ path }) => path.join(),
    });
    $effect.root(() => keepUnsentEdit('record', edit));
    return edit;
  }
  openEdit({ title: 'old', text: 'old' }).form.text = 'mine';
  flushSync();
  const edit = openEdit({ title: 'theirs', text: 'theirs' });
  expect(edit.form).toEqual({ title: 'theirs', text: 'mine' });
  expect(edit.others).toContainEqual({ text: 'text', conflict: true });
});
