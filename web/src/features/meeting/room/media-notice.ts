/** The most important notice about video and audio. It is loaded with the media code. */
import { texts } from '$lib/i18n';
import { blur } from '$lib/media/blur/choice.svelte';
import type { Source } from '$lib/media/machine';
import type { MediaRoom } from '$lib/media/room.svelte';
import { roomLine } from '$texts/vi/room-line';
import { roomMedia } from '$texts/vi/room-media';
import { lineFacts, lineOf, type Line } from './line';
import { lineNotice } from './line-notice';
import type { Notice } from './notice';

const t = texts(roomMedia);

/** Each of these has a title and a reason in the catalogue. */
type Cause =
  | 'unable'
  | 'silenced'
  | 'hallSilenced'
  | 'unblurred'
  | 'unheard'
  | 'stillUnheard'
  | 'covered'
  | 'doubled'
  | 'ownSilence'
  | 'speakerSilence'
  | 'denied'
  | 'busy'
  | 'missing'
  | 'insecure'
  | 'screen';

const noticeOf = (what: Cause, more: Partial<Notice> = {}): Notice => ({
  title: t(`${what}Title`),
  text: t(`${what}Why`),
  ...more,
});

/** About this device's browser, microphone, camera and loudspeaker; never about its line. */
export function deviceNotice(media: MediaRoom): Notice | null {
  if (media.state === 'unable') return noticeOf('unable');
  if (media.state === 'elsewhere') {
    const press = () => void media.connection.here();
    return { title: t('elsewhereTitle'), text: '', act: t('elsewhereAct'), press };
  }
  if (media.connection.missing) return null;
  const { silent, silenced, microphone, camera } = media.store.state;
  if (silent) {
    const press = () => media.resume();
    return { title: t('silentTitle'), text: '', act: t('silentAct'), press };
  }
  if (silenced) {
    const hall = media.seats.some((seat) => seat.own && seat.room);
    return noticeOf(hall ? 'hallSilenced' : 'silenced');
  }
  if (media.publisher.status('microphone') === 'interrupted')
    return interrupted(media, 'microphone');
  if (media.publisher.status('camera') === 'interrupted') return interrupted(media, 'camera');
  const error = media.publisher.error || microphone.error || camera.error;
  if (error) return noticeOf(error);
  if (media.doubled) return noticeOf('doubled');
  if (media.silence && !mayBeLostOnTheWay(media)) return noticeOf(media.silence);
  return blur.state === 'failed' ? noticeOf('unblurred', { minor: true }) : null;
}

/** The engine judges silence, and on a weak line it may get nothing of a working microphone. */
function mayBeLostOnTheWay(media: MediaRoom): boolean {
  const { weak, microphone } = media.store.state;
  return media.silence === 'ownSilence' && weak && microphone.wanted && !media.heard;
}

/** The same for members, who can vote without media. */
export function memberNotice(media: MediaRoom): Notice | null {
  const notice = deviceNotice(media);
  if (!notice || !['unable', 'elsewhere'].includes(media.state)) return notice;
  return { ...notice, text: `${notice.text} ${texts(roomLine)('stillVotes')}`.trim() };
}

/** Those who speak for long learn the cause of a lasting outage too, besides being unheard. */
function lineWithCause(media: MediaRoom, down: boolean): Line {
  const facts = lineFacts(media, down);
  const lasts = facts.voice === 'cutOff' && facts.outage && facts.outage !== 'briefly';
  return lineOf(lasts ? { ...facts, voice: 'unconfirmed' } : facts);
}

/** For a guest and the meeting room. `down`: the server itself cannot reach its media engine. */
export function mediaNotice(media: MediaRoom, down = false): Notice | null {
  const line = lineNotice(lineWithCause(media, down), false);
  return deviceNotice(media) ?? (line?.minor ? null : line);
}

/** For the consoles. */
export function stageNotice(media: MediaRoom, down = false): Notice | null {
  return memberNotice(media) ?? lineNotice(lineWithCause(media, down), true);
}

function interrupted(media: MediaRoom, source: Source): Notice {
  const { error, retried } = media.store.state[source];
  const retry = { act: t(`${source}Act`), press: () => void media.publisher.press(source, true) };
  if (source === 'camera' || error === 'missing') return noticeOf(error || 'covered', retry);
  const reload = { act: t('stillUnheardAct'), press: () => location.reload() };
  return retried ? noticeOf('stillUnheard', reload) : noticeOf('unheard', retry);
}
