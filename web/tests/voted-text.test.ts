/** A device signs a ballot on a draft only for the words that it draws. */
import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import type { Motion, SessionView } from '../src/lib/api/types';
import { showsVotedText, type Draft } from '../src/features/session/protocol/draft';
import type { LiveSession } from '../src/features/session/protocol/live.svelte';
import { castBallot } from '../src/features/session/protocol/signed-commands';
import { draftVoteView } from './views';

type Change = (draft: Draft, motion: Motion) => unknown;

function viewWith(change: Change): SessionView {
  const view = structuredClone(draftVoteView());
  change(view.drafts![0]!, view.motion!);
  return view;
}

test('the text that the motion names is accepted, also with a struck-out point', async () => {
  const struck = (draft: Draft) =>
    draft.parts.push({
      ...draft.parts[0]!,
      id: 'gone',
      change: 'deleted',
      runs: [{ kind: 'deleted', text: draft.parts[0]!.text }],
    });
  for (const view of [draftVoteView(), viewWith(struck)]) {
    expect(await showsVotedText(view, view.motion!)).toBe(true);
  }
});

const others: Record<string, Change> = {
  'another point': (draft) => (draft.parts[0]!.text += ' Góp thêm tiền.'),
  'another order': (draft) => draft.parts.reverse(),
  'another date of a task': (draft) => (draft.tasks[0]!.due = '2027-02-28'),
  'a later version': (draft) => draft.version++,
  'marked changes that spell other words': (draft) => (draft.parts[1]!.runs[2]!.text = '1 ngày'),
  'a marked title that spells other words': (draft) =>
    draft.title_runs.push({ kind: 'inserted', text: 'Khác' }),
  'a deleted point that is not struck out': (draft) =>
    draft.parts.push({ ...draft.parts[0]!, id: 'more', change: 'deleted' }),
  'a motion that covers another hash': (_, motion) => (motion.hash = 'b'.repeat(64)),
  'an amendment that the motion does not quote': (_, motion) => (motion.draft!.amendment = 'a1'),
};

test.each(Object.entries(others))('nothing is signed over %s', async (_, change) => {
  const view = viewWith(change);
  const live = { view, seen: { seq: 1, hash: '' } } as LiveSession;
  await expect(castBallot(live, 'i1', view.motion!, 'approve')).rejects.toMatchObject({
    code: 'other_text',
  });
});
