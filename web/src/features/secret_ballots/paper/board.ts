/**
 * Compresses the tally sheet's photograph and signs the count, on a counting board member's device.
 */
import { ApiError } from '$lib/api/client';
import { LogNotLoaded, requireIntactLog } from '$features/session/protocol/signed-commands';
import { signStatement } from '$features/session/protocol/ballot';
import { certifiedKey } from '$features/session/protocol/keys';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { t } from '$texts/vi/paper';
import type { OnPaper } from './paper';

/** Of base64: the 300 KB that the server takes. */
const MOST_LETTERS = 400_000;
const LONGEST_SIDE = 2000;

/** As a JPEG in base64. Drawn anew, it no longer tells where it was taken. */
export async function compressPhoto(file: Blob): Promise<string> {
  const picture = new Image();
  picture.src = URL.createObjectURL(file);
  try {
    await picture.decode();
  } catch {
    throw new ApiError('photo_unreadable', t('photo.unreadable'), 400);
  } finally {
    URL.revokeObjectURL(picture.src);
  }
  const { naturalWidth: width, naturalHeight: height } = picture;
  const canvas = document.createElement('canvas');
  for (let scale = Math.min(1, LONGEST_SIDE / Math.max(width, height)); ; scale *= 0.8) {
    canvas.width = Math.ceil(width * scale);
    canvas.height = Math.ceil(height * scale);
    const pen = canvas.getContext('2d')!;
    pen.fillStyle = 'white';
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.imageSmoothingQuality = 'high';
    pen.drawImage(picture, 0, 0, canvas.width, canvas.height);
    const jpeg = canvas.toDataURL('image/jpeg', 0.6).split(',')[1] ?? '';
    if (jpeg.length <= MOST_LETTERS) return jpeg;
  }
}

/** Signs the very names and figures that the screen shows. */
export async function confirmCount(live: LiveSession, installation: string, motion: OnPaper) {
  requireIntactLog(live);
  const { view, seen } = live;
  if (!view || !seen) throw new LogNotLoaded();
  const { names, sheet, photo } = motion.paper;
  const key = await certifiedKey(live.session, live.account, view.my_keys);
  const { statement, signature } = await signStatement(key, {
    purpose: 'count',
    installation,
    session: view.id,
    motion: motion.id,
    names,
    sheet,
    photo,
    member: view.me,
    device: key.keyId,
    seen_seq: seen.seq,
    seen_head: seen.hash,
  });
  await live.give('confirm-count', { motion: motion.id, statement, signature });
}
