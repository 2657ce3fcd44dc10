/** The notices that follow from the session's state, for the member's room. */
import type { SessionView } from '$lib/api/types';
import { texts } from '$lib/i18n';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import type { MaybeNotice } from '$features/session/notices';
import { clock } from '$lib/i18n/format';
import { roomSheets } from '$texts/vi/room-sheets';
import { roomNotice } from '$texts/vi/room-notice';

/** A problem with picture or sound. */
export interface Notice {
  title: string;
  text: string;
  /** Spoken at once by screen readers. */
  urgent?: boolean;
  /** Said only while nothing else is, and no vote is open. */
  minor?: boolean;
  /** The label of its button, for what `press` does. */
  act?: string;
  press?: () => void;
}

const t = texts(roomNotice);
const s = texts(roomSheets);

/** `down`: without the engine the recording stops too, which does not say why nobody is heard. */
export function fromMedia(media: Notice, down: boolean): MaybeNotice {
  const { title, text, act: label, press } = media;
  const cutOff = down || media.urgent || press;
  const priority = media.minor ? 'info' : cutOff ? 'connection' : 'weak';
  return { priority, title, text, actions: label && press ? [{ label, press }] : [] };
}

export function roomNotices(
  live: Pick<LiveSession, 'alarm'>,
  view: SessionView,
  /** About the line, and about the devices. */
  line: Notice | null,
  device: Notice | null = null,
): MaybeNotice[] {
  const { motion, recorder, quorum, leaderless, chair_away_since: away } = view;
  const deciding = ['agenda', 'items', 'concluding', 'minutes'].includes(view.stage);
  const missing = deciding ? quorum.needed_now - quorum.present : 0;
  return [
    live.alarm && { priority: 'connection', title: live.alarm.title, text: live.alarm.why },
    line?.urgent && fromMedia(line, view.media_down),
    view.trouble && { priority: 'session', title: t('troubleTitle'), text: view.trouble },
    away &&
      (view.opened_at || leaderless) && {
        priority: 'session',
        title: s(leaderless ? 'leaderless' : 'chairAway', { time: clock(away) }),
        text: leaderless || s('chairAwayWhy'),
      },
    recorder.state === 'stopped' && {
      priority: 'session',
      title: t('recordingStoppedTitle'),
      text: t('recordingStoppedWhy'),
    },
    missing > 0 && {
      priority: 'session',
      title: t('quorumTitle', { count: missing }),
      text: t('quorumWhy', { needed: quorum.needed_now }),
    },
    motion?.state === 'void' && {
      priority: 'news',
      title: t('voided', { reason: motion.void_reason }),
    },
    device && fromMedia(device, view.media_down),
    line && !line.urgent && fromMedia(line, view.media_down),
  ];
}
