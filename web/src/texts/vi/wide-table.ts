/** A table that is wider than the screen. */
import { texts } from '$lib/i18n';

export const t = texts({ swipe: 'Kéo ngang để xem hết bảng.' });
