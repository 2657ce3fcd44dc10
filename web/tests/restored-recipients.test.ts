// @vitest-environment happy-dom
/** A text that is restored after a reload goes to whom it was meant for, or to nobody. */
import { mount, unmount } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import WriteNotice from '../src/features/notebook/notices/WriteNotice.svelte';
import Send from '../src/features/oversight/dispatches/Send.svelte';
import type { Me } from '../src/lib/api/types';
import { self } from '../src/lib/state/me.svelte';
import { settle, stubServer } from './server';

const target = document.body;
const WORDS = { title: 'Đảng phí', text: 'Còn thiếu' };
const onsend = vi.fn(async () => {});
let shown: object;

const signIn = (cell_id: string) => self.take({ account_id: 'a', member_id: 'm', cell_id } as Me);

function find<T extends Element>(selector: string): T {
  const found = target.querySelector<T>(selector);
  if (!found) throw new Error(`no ${selector}`);
  return found;
}

async function press(element: HTMLElement) {
  element.click();
  await settle();
}

async function choose(value: string) {
  const select = find<HTMLSelectElement>('select');
  // Svelte looks for the option with `:checked`, which happy-dom knows only of inputs.
  vi.spyOn(select, 'querySelector').mockReturnValue(find(`option[value=${value}]`));
  await fill(select, value, 'change');
}

async function fill(element: HTMLInputElement | HTMLSelectElement, value: string, type = 'input') {
  element.value = value;
  element.dispatchEvent(new Event(type, { bubbles: true }));
  await settle();
}

async function attach(name: string) {
  const input = find<HTMLInputElement>('input[type=file]');
  const file = new File(['%PDF-'], name, { type: 'application/pdf' });
  Object.defineProperty(input, 'files', { value: [file] });
  input.dispatchEvent(new Event('change', { bubbles: true }));
  await vi.waitFor(() => expect(JSON.stringify({ ...localStorage })).toContain(name));
}

async function submit() {
  find('form').dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
  await settle();
}

/** A reload closes no form, so what was stored stays. */
async function reload() {
  const stored = { ...localStorage };
  await unmount(shown);
  await settle();
  for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, String(value));
}

async function openNotice(store = async () => 'f1') {
  const choices = async () => ['Sen', 'Lợi'].map((value) => ({ value, label: value }));
  const enclosing = { most: 1, megabytes: 1, preview: vi.fn(), store };
  shown = mount(WriteNotice, {
    target,
    props: { title: '', to: 'members', choices, enclosing, onsend },
  });
  await press(find('header button'));
}

async function writeNotice() {
  await openNotice();
  await fill(find('form input'), WORDS.title);
  await fill(find('textarea'), WORDS.text);
}

beforeEach(() => {
  localStorage.clear();
  onsend.mockClear();
  signIn('c1');
});

afterEach(async () => {
  await unmount(shown);
  await settle();
  vi.unstubAllGlobals();
});

test('a notice keeps its recipient and its file', async () => {
  await writeNotice();
  await choose('some');
  await press(find('input[value=Sen]'));
  await attach('so.pdf');
  await vi.waitFor(() => expect(target.textContent).toContain('Bỏ tệp'));
  await reload();
  await openNotice();
  expect(target.textContent).not.toContain('không còn được kèm');
  await submit();
  expect(onsend).toHaveBeenCalledWith(WORDS, ['Sen'], ['f1']);
});

test('a notice names the file that the server was still preparing', async () => {
  await openNotice(() => new Promise(() => {}));
  await attach('so.pdf');
  expect(target.textContent).not.toContain('không còn được kèm');
  await reload();
  await openNotice();
  expect(target.textContent).toContain('“so.pdf” không còn được kèm');
});

test('a notice that was written in another cell has no recipients', async () => {
  await writeNotice();
  await reload();
  signIn('c2');
  await openNotice();
  await submit();
  expect(onsend).not.toHaveBeenCalled();
  expect(target.textContent).toContain('Mời đồng chí chọn nơi nhận.');
});

test('a notice that was stored without recipients has none', async () => {
  const stored = JSON.stringify({ at: Date.now(), value: WORDS });
  localStorage.setItem(`unsent/a/${location.pathname}/notice/members`, stored);
  await openNotice();
  await submit();
  expect(find<HTMLTextAreaElement>('textarea').value).toBe(WORDS.text);
  expect(onsend).not.toHaveBeenCalled();
});

test('a dispatch keeps its kind and its cells, and names the file that it lost', async () => {
  const requests = stubServer();
  const cells = ['c1', 'c2'].map((cell_id) => ({ peer_id: 'p', cell_id, name: cell_id }));
  async function openDispatch() {
    shown = mount(Send, { target });
    await press(find('button'));
    await requests.at(-1)?.answer({ cells });
  }
  await openDispatch();
  await choose('paper');
  await press(find('input[type=checkbox]'));
  await attach('cong-van.pdf');
  await reload();
  await openDispatch();
  expect(target.textContent).toContain('“cong-van.pdf” không còn được kèm');
  await submit();
  expect(requests.at(-1)?.body).toMatchObject({ kind: 'paper', cells: [cells[0]] });
});
