/** The most important notice about video and audio. It is loaded with the media code. */
import { texts } from '$lib/i18n';
import { blur } from '$lib/media/blur/choice.svelte';
import type { Source } from '$lib/media/machine';
import type { MediaRoom } from '$lib/media/room.svelte';
import { roomMedia } from '$texts/vi/room-media';
import type { Notice } from './notice';

const t = texts(roomMedia);

/** Each of these has a title and a reason in the catalogue. */
type Cause =
  | 'weak'
  | 'paused'
  | 'blocked'
  | 'offline'
  | 'server'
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

const noticeOf = (
  what: Cause,
  icon: Notice['icon'] = 'warn',
  more: Partial<Notice> = {},
): Notice => ({
  title: t(`${what}Title`),
  text: t(`${what}Why`),
  icon,
  ...more,
});

/** `down`: the server itself cannot reach its media engine. */
export function mediaNotice(media: MediaRoom, down = false): Notice | null {
  if (media.state === 'unable') return noticeOf('unable');
  if (media.state === 'elsewhere') {
    const press = () => void media.connection.here();
    return { title: t('elsewhereTitle'), text: '', icon: 'warn', act: t('elsewhereAct'), press };
  }
  if (media.connection.missing) return absent(media.connection, down);
  const { silent, silenced, weak, microphone, camera } = media.store.state;
  if (silent) {
    const press = () => media.resume();
    return { title: t('silentTitle'), text: '', icon: 'warn', act: t('silentAct'), press };
  }
  if (silenced) {
    const hall = media.seats.some((seat) => seat.own && seat.room);
    return hall ? noticeOf('hallSilenced') : noticeOf('silenced', '', { quiet: true });
  }
  if (media.publisher.status('microphone') === 'interrupted')
    return interrupted(media, 'microphone');
  if (weak) return noticeOf('weak', 'weak');
  if (media.publisher.status('camera') === 'interrupted') return interrupted(media, 'camera');
  const error = media.publisher.error || microphone.error || camera.error;
  if (error) return noticeOf(error);
  if (media.doubled) return noticeOf('doubled');
  if (media.silence) return noticeOf(media.silence);
  return blur.state === 'failed' ? noticeOf('unblurred', 'warn', { minor: true }) : null;
}

/** The same for members, who can vote without media, and whose small tiles explain nothing. */
export function stageNotice(media: MediaRoom, down = false): Notice | null {
  const paused = media.seats.some((seat) => seat.paused.length);
  const minor = paused ? noticeOf('paused', '', { quiet: true, minor: true }) : null;
  const notice = mediaNotice(media, down);
  const withoutMedia = ['joining', 'lost', 'unable', 'elsewhere'].includes(media.state);
  if (!notice || !withoutMedia || media.connection.missing === 'offline') return notice ?? minor;
  return { ...notice, text: `${notice.text} ${t('stillVotes')}`.trim() };
}

function interrupted(media: MediaRoom, source: Source): Notice {
  const { error, retried } = media.store.state[source];
  const retry = { act: t(`${source}Act`), press: () => void media.publisher.press(source, true) };
  if (source === 'camera' || error === 'missing')
    return noticeOf(error || 'covered', 'warn', retry);
  const reload = { act: t('stillUnheardAct'), press: () => location.reload() };
  return retried ? noticeOf('stillUnheard', 'warn', reload) : noticeOf('unheard', 'warn', retry);
}

function absent({ missing, state }: MediaRoom['connection'], down: boolean): Notice {
  if (missing === 'offline') return noticeOf('offline', 'offline');
  if (missing === 'refused' || (down && missing === 'blocked')) return noticeOf('server');
  if (missing === 'blocked') return noticeOf('blocked', 'offline');
  if (state === 'lost') return { title: t('mediaLostTitle'), text: '', icon: 'offline' };
  return { title: t('joiningTitle'), text: '', icon: '', quiet: true };
}
