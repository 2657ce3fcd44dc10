// @vitest-environment happy-dom
/** The editor that the chair's next step opens has that step's red button. */
import { createRawSnippet, mount, unmount } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import DraftEditing from '../src/features/meeting/resolution/DraftEditing.svelte';
import { beginEditing, unsavedOf } from '../src/features/meeting/resolution/unsaved.svelte';
import type { LiveSession } from '../src/features/session/protocol/live.svelte';
import { settle, stubServer } from './server';
import { amendingView } from './views';

const red = () => [...document.querySelectorAll('.primary')].map((one) => one.textContent.trim());

async function openEditor() {
  stubServer();
  const view = amendingView();
  Object.assign(view.drafts![0]!.tasks[0]!, { part: 'p3', text: '', unsettled: true });
  view.next.act!.command = 'edit-draft';
  const live = { view, session: view.id } as LiveSession;
  beginEditing(live, 'i5');
  const beside = createRawSnippet<[string]>(() => ({ render: () => '<p></p>' }));
  const editor = mount(DraftEditing, {
    target: document.body,
    props: { live, part: null, beside },
  });
  onTestFinished(async () => {
    await unmount(editor);
    unsavedOf(live).forget();
    vi.unstubAllGlobals();
  });
  await settle();
}

async function press(words: string) {
  const buttons = [...document.querySelectorAll('button')];
  buttons.find((button) => button.textContent.includes(words))!.click();
  await settle();
}

test.each(['Vẫn đúng', 'Xóa việc 1'])('saving turns red after “%s”', async (answer) => {
  await openEditor();
  expect(red()).toEqual([]);
  await press(answer);
  expect(red()).toEqual(['Lưu bản mới']);
});

test('changing the person leaves the question about the deadline', async () => {
  await openEditor();
  const person = document.querySelector<HTMLSelectElement>('.task select')!;
  person.selectedIndex = 0;
  person.dispatchEvent(new Event('change', { bubbles: true }));
  await settle();
  expect(red()).toEqual(['Lưu bản mới']);
  expect(document.body.textContent).toContain('còn đúng không?');
  await press('Vẫn đúng');
  expect(document.body.textContent).not.toContain('còn đúng không?');
});
