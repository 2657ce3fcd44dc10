/** Which part of a draft the stage scrolls to. */
import { expect, test } from 'vitest';
import { draft as mockDraft } from '../mock/draft';
import { focusOf } from '../src/features/session/draft/shown';

test('the chair sees the amendment that the next step decides, and others the newest', () => {
  const draft = mockDraft();
  const [first, last] = [draft.parts[0]!.id, draft.parts.at(-1)!.id];
  const open = { ...draft.amendments[0]!, fate: 'open' as const, at: draft.versions.at(-1)!.at };
  draft.amendments = [
    { ...open, id: 'older', part: first },
    { ...open, id: 'newer', part: last },
  ];
  expect(focusOf(draft, 'older')).toMatchObject({ part: first, amendment: 'older' });
  expect(focusOf(draft, undefined)).toMatchObject({ part: last, amendment: 'newer' });
});
