// @vitest-environment happy-dom
/** A report that cannot be delivered says so on the screens that follow the closing. */
import { mount, unmount } from 'svelte';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import SignAll from '../src/features/documents/issuing/SignAll.svelte';
import Notice from '../src/features/meeting/console/panels/Notice.svelte';
import type { ConsoleController } from '../src/features/session/console/controller.svelte';
import type { SessionView } from '../src/lib/api/types';
import { settle, stubServer } from './server';
import { baseView } from './views';

const WARNING = 'Chưa gửi được cho cấp trên';
const AWAY = 'Máy chủ của cấp trên chưa trả lời.';

function closedView(error: string, needs_pairing: boolean): SessionView {
  const view = baseView();
  const delivery = { ...view.delivery, state: 'sending' as const, error };
  return { ...view, stage: 'closed', delivery, needs_pairing };
}

async function showConsole(view: SessionView) {
  const controller = { view } as ConsoleController;
  const page = mount(Notice, { target: document.body, props: { controller } });
  onTestFinished(() => unmount(page));
  await settle();
}

async function showSigned(view: SessionView) {
  const requests = stubServer();
  const page = mount(SignAll, { target: document.body, props: { id: view.id } });
  onTestFinished(() => unmount(page));
  await settle();
  const requestFor = (end: string) => requests.find(({ url }) => url.endsWith(end))!;
  await requestFor('/issued').answer({ title: '', due_at: null, documents: [] });
  await requestFor('/view').answer(view);
}

afterEach(() => vi.unstubAllGlobals());

describe.each([
  ['the console', showConsole],
  ['the page after signing', showSigned],
])('%s', (_, show) => {
  test.each([
    [AWAY, closedView(AWAY, false)],
    ['Người quản trị cần ghép máy chủ', closedView('', true)],
  ])('says “%s”', async (reason, view) => {
    await show(view);
    expect(document.body.textContent).toContain(`${WARNING}. ${reason}`);
    expect(document.body.textContent).not.toContain('gửi cấp trên tự động');
  });

  test('does not warn while the report is on its way', async () => {
    await show(closedView('', false));
    expect(document.body.textContent).not.toContain(WARNING);
  });
});
