/** What a member can look up or ask for in the room, beside the step at hand. */
import type { LabelledItem, SessionView } from '$lib/api/types';

export const hasWork = ({ work }: SessionView): boolean =>
  !!work.score ||
  [work.reviewed, work.answers, work.tasks, work.petitions].some((list) => list.length);

/** Items with a result that this member did not vote for, while an opinion may be reserved. */
export function outvoted(view: SessionView): LabelledItem[] {
  if (!view.may.includes('reserve-opinion')) return [];
  const lost = view.motions.filter(
    (one) => one.state === 'announced' && one.my_choice !== (one.passed ? 'approve' : 'disapprove'),
  );
  return view.items.map((one) => one.item).filter(({ id }) => lost.some((m) => m.item_id === id));
}
