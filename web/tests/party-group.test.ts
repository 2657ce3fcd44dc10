// @vitest-environment happy-dom
/** What the chair and the members of a party group read during and after its session. */
import { mount, unmount, type Component } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { detail } from '../mock/convene';
import After from '../src/features/meeting/closed/After.svelte';
import ConsoleHeader from '../src/features/meeting/console/ConsoleHeader.svelte';
import { labelsOf } from '../src/features/meeting/console/labels';
import { stateKey } from '../src/features/meeting/resolution/state-key';
import Session from '../src/features/meeting/summons/Session.svelte';
import type { ConsoleController } from '../src/features/session/console/controller.svelte';
import { t } from '../src/texts/vi/draft-stage';
import { settle, stubServer } from './server';
import { closedView, votingView } from './views';

vi.mock('../src/features/session/protocol/connections.svelte', () => ({
  acquireSession: () => ({ live: { view: closedView(), now: () => 0 }, leave() {} }),
}));
afterEach(() => void vi.unstubAllGlobals());

const NOTHING_ISSUED = { sealing: false, documents: [] };

async function textOf(component: Component<never>, props: object, view?: object) {
  const requests = stubServer();
  const shown = mount(component as Component<object>, { target: document.body, props });
  await settle();
  await requests.find(({ url }) => url.endsWith('/view'))?.answer(view);
  await requests.find(({ url }) => url.endsWith('/issued'))?.answer(NOTHING_ISSUED);
  await vi.dynamicImportSettled();
  const text = document.body.textContent;
  await unmount(shown);
  return text;
}

const controllerOf = (kind: string) =>
  ({
    view: { ...votingView(), kind, title: 'Tháng 1 (Tổ 1)', cell_name: 'Chi bộ Lớn' },
    now: 0,
    item() {},
    person() {},
    name: () => '',
    isFinal: () => false,
  }) as unknown as ConsoleController;

test.each([
  ['group', 'ý kiến của tổ', 'Bản số 1, tổ đã tán thành'],
  ['monthly', 'ký đúng bản ấy', 'Bản số 1, đã thông qua'],
] as const)('the vote on a draft in a %s session', (kind, before, after) => {
  const act = { code: 'put_draft', command: 'put-draft', body: {}, params: { version: 1 } };
  expect(labelsOf(controllerOf(kind), act).line).toContain(before);
  expect(t(stateKey('adopted', kind), { version: 1 })).toBe(after);
});

test.each([
  ['group', '(Tổ 1), Chi bộ Lớn'],
  ['committee', 'Chi ủy Chi bộ Lớn'],
])('during an item the header names the %s', async (kind, name) => {
  expect(await textOf(ConsoleHeader, { controller: controllerOf(kind) })).toContain(name);
});

test.each([true, false])('only leaders are offered the recording: %s', async (leads) => {
  const text = await textOf(After, { id: 's', leads });
  expect(text).toContain('Tải PDF');
  expect(text?.includes('Xem lại bản ghi')).toBe(leads);
});

test.each(['void', 'closed'])(
  'my ballot in a %s vote',
  async (state) => {
    const view = votingView();
    const mine = { my_choice: 'approve', my_ballot_seq: 9, my_ballot_at: view.now };
    const props = { id: 's', detail: { value: detail('closed') } };
    const text = await textOf(Session, props, {
      ...view,
      motions: [{ ...view.motion, ...mine, state }],
    });
    expect(text).toMatch(/Chương trình khi triệu tập.*Phiếu của tôi/s);
    expect(text?.includes('phiếu không tính')).toBe(state === 'void');
  },
  30_000,
);
