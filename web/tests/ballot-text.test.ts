// @vitest-environment happy-dom
/** The ballot on a draft shows each task with its own point. */
import { createRawSnippet, mount, unmount } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { LiveSession } from '../src/features/session/protocol/live.svelte';
import BallotText from '../src/features/session/vote/BallotText.svelte';
import { draftVoteView } from './views';

test('the task of a deleted point stands under that point, without a number', async () => {
  const view = draftVoteView();
  const { parts, tasks } = view.drafts![0]!;
  const text = 'Thu quỹ khuyến học.';
  const change = 'deleted';
  parts.unshift({ ...parts[0]!, id: 'gone', text, change, runs: [{ kind: change, text }] });
  const gone = { ...tasks[0]!, text: '', change } as const;
  tasks.push({ ...gone, id: 't2', part: 'gone', old_name: 'Sen' });
  tasks.push({ ...gone, id: 't3', part: 'p3', place: 'điểm 3', old_name: 'Lợi' });
  const props = {
    live: { view } as LiveSession,
    motion: view.motion!,
    above: createRawSnippet(() => ({ render: () => '<p></p>' })),
    onchecked: vi.fn(),
  };
  const ballot = mount(BallotText, { target: document.body, props });
  onTestFinished(() => unmount(ballot));
  await vi.waitFor(() => expect(props.onchecked).toHaveBeenCalledWith(true));
  const lines = [...document.querySelectorAll('p')].map((line) => line.textContent.trim());
  expect(lines).toEqual([
    expect.stringMatching(/^Đã bỏ:.*Thu quỹ/s),
    expect.stringMatching(/^Phân công:.*Sen/s),
    expect.stringMatching(/^Điểm 2:/),
    expect.stringMatching(/^Phân công ở điểm 3:.*Lợi/s),
  ]);
});
