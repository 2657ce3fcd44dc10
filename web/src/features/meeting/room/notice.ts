/** Chooses the room's one banner: the most important problem. */
import type { SessionView } from '$lib/api/types';
import { texts } from '$lib/i18n';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { roomNotice } from '$texts/vi/room-notice';

export interface Notice {
  title: string;
  text: string;
  icon: 'warn' | 'offline' | 'weak' | '';
  /** Spoken at once by screen readers. */
  urgent?: boolean;
  quiet?: boolean;
  /** Said only while nothing else is, and no vote is open. */
  minor?: boolean;
  /** The label of its button, for what `press` does. */
  act?: string;
  press?: () => void;
}

const t = texts(roomNotice);

const warn = (title: string, text = '', more: Partial<Notice> = {}): Notice => ({
  title,
  text,
  icon: 'warn',
  ...more,
});
const quiet = (title: string, text = '', more: Partial<Notice> = {}): Notice => ({
  title,
  text,
  icon: '',
  quiet: true,
  ...more,
});

export function notice(
  live: Pick<LiveSession, 'alarm' | 'link'>,
  view: SessionView,
  /** What is wrong with picture and sound, if anything. */
  media: Notice | null,
  trouble: string,
): Notice | null {
  const { motion, recorder } = view;
  if (live.alarm) return warn(live.alarm.title, live.alarm.why, { urgent: true });
  if (trouble) return warn(trouble, '', { urgent: true });
  if (live.link === 'lost') {
    return warn(t('lostTitle'), t('lostWhy'), { urgent: true, icon: 'offline' });
  }
  if (view.trouble) return warn(t('troubleTitle'), view.trouble, { urgent: true });
  // Without the engine the recording stops too, which does not say why nobody is heard.
  if (recorder.state === 'stopped' && !(media && view.media_down)) {
    return warn(t('recordingStoppedTitle'), t('recordingStoppedWhy'));
  }
  if (media && !media.minor) return media;
  if (view.stage === 'recess') return quiet(t('recessTitle'), t('recessWhy'));
  if (motion?.state === 'void') return quiet(t('voided', { reason: motion.void_reason }));
  return motion?.state === 'open' ? null : media;
}
