// @vitest-environment happy-dom
/** What the console shows to and about the minute-taker. */
import { mount, unmount, type Component } from 'svelte';
import { expect, onTestFinished, test } from 'vitest';
import { discussionView } from '../mock/sequence';
import Writing from '../src/features/meeting/secretary/Writing.svelte';
import { Notebook } from '../src/features/meeting/secretary/notebook.svelte';
import { ConsoleController } from '../src/features/session/console/controller.svelte';
import type { SessionView } from '../src/lib/api/types';

function show(component: Component<any>, view: SessionView, props: object) {
  const controller = new ConsoleController({ view, now: () => 0, give: async () => {} });
  const shown = mount(component, { target: document.body, props: { controller, ...props } });
  onTestFinished(() => unmount(shown));
}

test.each([
  [['m2', 'm3'], 'Mục 2, 3 chưa có ghi chép.'],
  [[], undefined],
])('the writing page names the items without notes: %j', (without_notes, expected) => {
  const check = { absences: [], recorded: null, without_notes };
  const outbox: any = { account: 'a', session: 's' };
  show(
    Writing,
    { ...discussionView(), check },
    { live: { outbox }, notebook: new Notebook(outbox) },
  );
  expect(document.body.textContent.match(/Mục [\d, ]*chưa có ghi chép\./)?.[0]).toBe(expected);
});
