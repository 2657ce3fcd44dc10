// @vitest-environment happy-dom
/** What a member's result screen says of those who cast no ballot. */
import { mount, unmount } from 'svelte';
import { expect, test } from 'vitest';
import Result from '../src/features/meeting/stage/Result.svelte';
import type { LiveSession } from '../src/features/session/protocol/live.svelte';
import { votingView } from './views';

test.each([
  [1, undefined],
  [3, '2'],
])('a barred caller is not said to have had no link: %i hindered', async (hindered, unlinked) => {
  const view = votingView();
  const motion = { ...view.motion, state: 'announced', hindered, barred_callers: 1 };
  const live = { view: { ...view, motion } } as LiveSession;
  const shown = mount(Result, { target: document.body, props: { live } });
  const words = document.body.textContent;
  await unmount(shown);
  expect(words).toContain('1 đồng chí không được biểu quyết qua điện thoại.');
  expect(/(\d+) đồng chí mất kết nối/.exec(words)?.[1]).toBe(unlinked);
});
