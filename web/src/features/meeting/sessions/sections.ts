/** Which sections a session's page has for a reader, and which is its present one. */
import type { SessionDetail } from '$lib/api/types';
import { isOver } from '$features/session/sessions';

/** Each with the word that follows the session's address. */
export const SECTIONS = {
  summons: 'chuan-bi',
  own: 'cua-toi',
  after: 'sau-hop',
  documents: 'van-ban',
  recording: 'ban-ghi',
  attendance: 'co-mat',
  assessment: 'cap-tren',
  readers: 'truy-cap',
  round: 'cac-to',
} as const;
export type Section = keyof typeof SECTIONS;

type Session = Pick<SessionDetail, 'stage' | 'cancelled' | 'i_lead' | 'mode' | 'in_round'>;

export const sectionAt = (path: string): Section | undefined =>
  (Object.keys(SECTIONS) as Section[]).find((one) => SECTIONS[one] === path.split('/')[3]);

/** The first is the present one, which `/phien/:id` shows. */
export function sectionsOf(session: Session): [Section, ...Section[]] {
  const own = ownSections(session);
  return session.in_round && session.i_lead ? [...own, 'round'] : own;
}

function ownSections(session: Session): [Section, ...Section[]] {
  const held = isOver(session) && !session.cancelled;
  if (!session.i_lead) return held ? ['own', 'documents', 'readers'] : ['own'];
  if (held) {
    // The recording's section also lists who has seen it.
    const seen = session.mode === 'in_room' ? 'readers' : 'recording';
    return ['after', 'documents', 'assessment', 'own', 'attendance', seen, 'summons'];
  }
  if (session.stage === 'draft') return ['summons'];
  const ahead = session.cancelled || ['convened', 'waiting'].includes(session.stage);
  return ahead ? ['summons', 'own', 'documents'] : ['own', 'summons', 'documents'];
}
