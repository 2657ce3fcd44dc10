/** Whether a row still has an import's placeholder (`paper_text.unread` on the server). */
import { forRecord } from '$texts/vi/draft-text';

export const isUnread = ({ text }: { text: string }): boolean =>
  text.includes(forRecord('placeholder'));
