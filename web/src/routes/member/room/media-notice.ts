/** What is wrong with picture and sound, the worst first. Comes with media, not before. */
import { texts } from '$lib/i18n';
import type { MediaRoom } from '$lib/media/room.svelte';
import { roomMedia } from '$texts/vi/room-media';
import type { Notice } from './notice';

const t = texts(roomMedia);

/** Each of these has a title and a reason in the catalogue. */
type Told =
  | 'weak'
  | 'paused'
  | 'mediaLost'
  | 'blocked'
  | 'offline'
  | 'server'
  | 'unable'
  | 'elsewhere'
  | 'unheard'
  | 'covered'
  | 'doubled'
  | 'denied'
  | 'busy'
  | 'missing'
  | 'insecure'
  | 'screen';

const told = (what: Told, icon: Notice['icon'] = 'warn', more: Partial<Notice> = {}): Notice => ({
  title: t(`${what}Title`),
  text: t(`${what}Why`),
  icon,
  ...more,
});

/** `down`: the server itself cannot reach its media engine. */
export function mediaNotice(media: MediaRoom, down = false): Notice | null {
  if (media.state === 'unable') return told('unable');
  if (media.state === 'elsewhere') {
    return told('elsewhere', 'warn', { act: t('elsewhereAct'), press: () => void media.here() });
  }
  if (media.missing) return absent(media, down);
  if (media.silent) {
    const press = () => void media.sound();
    return { title: t('silentTitle'), text: '', icon: 'warn', act: t('silentAct'), press };
  }
  if (media.unheard) return told('unheard');
  if (media.paused) return told('weak', 'weak');
  if (media.covered) return told('covered');
  if (media.refusedDevice) return told(media.refusedDevice);
  if (media.doubled) return told('doubled');
  return null;
}

/** The same where there are small tiles, which have no room to say why they are empty. */
export function stageNotice(media: MediaRoom, down = false): Notice | null {
  const paused = media.seats.some((seat) => seat.paused.length);
  const minor = paused ? told('paused', '', { quiet: true, minor: true }) : null;
  return mediaNotice(media, down) ?? minor;
}

function absent({ missing, state }: MediaRoom, down: boolean): Notice {
  if (missing === 'offline') return told('offline', 'offline');
  if (missing === 'refused' || (down && missing === 'blocked')) return told('server');
  if (missing === 'blocked') return told('blocked', 'offline');
  if (state === 'lost') return told('mediaLost', 'offline');
  return { title: t('joiningTitle'), text: t('mediaLostWhy'), icon: '', quiet: true };
}
