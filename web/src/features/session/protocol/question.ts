/** The question of a vote on one part of a draft resolution: its lead, then a quotation. */
import type { Motion, SessionView } from '$lib/api/types';

export const amendmentOf = (view: SessionView | null, id: unknown) =>
  view?.drafts?.flatMap((draft) => draft.amendments).find((one) => one.id === id);

export const leadOf = ({ text }: Motion): string => text.slice(0, text.indexOf(':') + 1);

/** The question without a quoted table, which the caller draws with its changed cell. */
export const headingOf = (view: SessionView | null, motion: Motion): string =>
  amendmentOf(view, motion.draft?.amendment)?.rows ? leadOf(motion) : motion.text;
