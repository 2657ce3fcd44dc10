// @vitest-environment happy-dom
/** A voted draft in the officer's dossier. */
import { mount, unmount, type Component } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import VotedText from '../src/features/documents/issuing/VotedText.svelte';
import { settle, stubServer } from './server';

afterEach(() => {
  vi.unstubAllGlobals();
});

test.each([
  [false, /Nghị quyết tại hội nghị.*Đã thông qua bản số 2/s],
  [true, /Dự thảo tại tổ đảng.*Tổ tán thành bản số 2/s],
])('only the cell adopts a resolution (in a round: %s)', async (inRound, words) => {
  const requests = stubServer();
  const props = { base: '/api/officer/sessions/s1', inRound } as const;
  const shown = mount(VotedText as Component<typeof props>, { target: document.body, props });
  await settle();
  const text = { title: 'Tháng 11', hash: '', parts: [], tasks: [], versions: [] };
  const draft = { id: 'd1', state: 'adopted', version: 2, ...text };
  await requests[0]!.answer({ resolutions: [{ draft, changes: [] }] });
  expect(document.body.textContent).toMatch(words);
  await unmount(shown);
});
