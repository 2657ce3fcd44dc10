// @vitest-environment happy-dom
/** No dialog drops typed text without asking. */
import { readdirSync, readFileSync } from 'node:fs';
import { createRawSnippet, mount, unmount } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import FormDialog from '../src/lib/ui/FormDialog.svelte';
import { settle } from './server';

let shown: object;
afterEach(async () => {
  if (document.querySelector('dialog')) await unmount(shown);
});

async function open(html: string, unsaved?: boolean) {
  const onclose = vi.fn();
  const children = createRawSnippet(() => ({ render: () => html }));
  const words = { title: 'Lý do', act: 'Gửi', cancel: 'Thôi' };
  const props = { ...words, onact: () => Promise.resolve(), onclose, unsaved, children };
  shown = mount(FormDialog, { target: document.body, props });
  await settle();
  return onclose;
}

const field = () => document.querySelector<HTMLInputElement>('input, textarea');
const isAsking = () => document.body.textContent.includes('Đồng chí chưa lưu');

function type(value: string) {
  const input = field();
  if (!input) throw new Error('no field');
  input.dispatchEvent(new Event('focusin', { bubbles: true }));
  input.value = value;
  input.dispatchEvent(new Event('input', { bubbles: true }));
}

function press(label: string) {
  const buttons = [...document.querySelectorAll('button')];
  buttons.find((button) => button.textContent.trim() === label)?.click();
  return settle();
}

function escape() {
  document.querySelector('dialog')?.dispatchEvent(new Event('cancel', { cancelable: true }));
  return settle();
}

test.each([
  ['Escape', escape],
  ['the cancel button', () => press('Thôi')],
])('%s asks first, and staying keeps the text', async (_, close) => {
  const onclose = await open('<textarea></textarea>');
  type('Quên mật khẩu');
  await close();
  await press('Ở lại để lưu');
  expect([isAsking(), field()?.value]).toEqual([false, 'Quên mật khẩu']);
  expect(onclose).not.toHaveBeenCalled();
  await close();
  await press('Bỏ, không lưu');
  expect(onclose).toHaveBeenCalledOnce();
});

test.each([
  ['untouched', '<input value="cũ">', []],
  ['changed back', '<input value="cũ">', ['mới', 'cũ']],
  ['emptied', '<input>', ['mới', '']],
  ['a search', '<input type="search">', ['Sen']],
  ['a sign-in code', '<input autocomplete="one-time-code">', ['123456']],
])('a field that is %s closes at once', async (_, html, values) => {
  const onclose = await open(html);
  values.forEach(type);
  await escape();
  expect(onclose).toHaveBeenCalledOnce();
});

test('a form that knows of a change without text asks too', async () => {
  await open('<p>Đã chọn</p>', true);
  await escape();
  expect(isAsking()).toBe(true);
});

test('no button beside a text field closes its dialog past the question', () => {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' });
  const bypassing = files
    .filter((name) => name.endsWith('.svelte'))
    .filter((name) => {
      const dialogs = readFileSync(`src/${name}`, 'utf8').match(/<Dialog\b[^]*?<\/Dialog>/g) ?? [];
      return dialogs.some((dialog) => {
        const handler = /\bonclose=(\{.*?\})[\s>]/.exec(dialog)?.[1] ?? '{onclose}';
        return /<\w*Fields?\b/.test(dialog) && dialog.includes(`onclick=${handler}`);
      });
    });
  expect(bypassing).toEqual([]);
});
