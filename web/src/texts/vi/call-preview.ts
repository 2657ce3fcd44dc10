/** The preview of the consoles and of the meeting room's device. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Xem trước hình và tiếng',
  both: 'Bật hình và tiếng',
  camera: 'Bật hình',
  neither: 'Để tắt',
  missing: 'Mời cắm thiết bị rồi thử lại.',
} as const);
