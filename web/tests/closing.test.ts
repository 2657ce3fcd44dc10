// @vitest-environment happy-dom
/** The minutes on screen, and the recording's badge and warning. */
import { mount, unmount } from 'svelte';
import { expect, test } from 'vitest';
import { barOf } from '../src/features/meeting/console/bar';
import { unrecorded } from '../src/features/meeting/console/unrecorded';
import { blocksOf } from '../src/features/session/minutes-blocks';
import RecordingChip from '../src/lib/ui/RecordingChip.svelte';
import { act, baseView } from './views';

test('minutes have headings and tables from wording 4 on', () => {
  const text = 'II. NỘI DUNG\n\n3a. Cầu treo\n\n“1. Góp công”\n\nTên\tLý do\nAn\t\n';
  expect(blocksOf(text, 4)).toEqual([
    { kind: 'part', text: 'II. NỘI DUNG' },
    { kind: 'item', text: '3a. Cầu treo' },
    { kind: 'text', text: '“1. Góp công”' },
    { kind: 'table', head: ['Tên', 'Lý do'], rows: [['An', '']] },
  ]);
  expect(blocksOf(text, 3)).toEqual([{ kind: 'text', text }]);
});

test.each([
  [['sound', 'picture'], false, 'Đang ghi', []],
  [['sound', 'picture'], true, 'Chưa rõ', []],
  [['sound'], false, 'Đang ghi', ['picture']],
  [['picture'], false, 'Đang ghi', ['sound']],
  [['hall'], false, 'Đang ghi', ['sound', 'picture']],
] as const)('confirmed %j, server lost %s: %s', async (media, lost, badge, missing) => {
  const recorder = { ...baseView().recorder, media: [...media] };
  const chip = mount(RecordingChip, { target: document.body, props: { recorder, lost } });
  expect(document.body.textContent.trim()).toBe(badge);
  await unmount(chip);
  const view = { ...baseView(), recorder };
  const lacks = [unrecorded(view, 'microphone'), unrecorded(view, 'camera')];
  expect(lacks.flatMap((lack) => lack?.missing ?? [])).toEqual(missing);
});

test.each([
  ['stopped', 'Chưa ghi'],
  ['waiting', 'Chờ ghi'],
] as const)('a recorder that is %s is not shown as recording', async (state, badge) => {
  const recorder = { ...baseView().recorder, state };
  const chip = mount(RecordingChip, { target: document.body, props: { recorder } });
  expect(document.body.textContent.trim()).toBe(badge);
  await unmount(chip);
});

test('both ways out stand beside a blocked approval', () => {
  const view = baseView();
  const next = {
    ...view.next,
    first: null,
    act: act('agree_minutes'),
    others: [act('adjourn'), act('abandon')],
  };
  expect(barOf({ ...view, next }).places.map((one) => one?.code)).toEqual([
    'adjourn',
    'abandon',
    'agree_minutes',
  ]);
});
