/** The preview of the consoles and of the meeting room's device. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Chưa ai thấy, nghe đồng chí',
  both: 'Bật hình và tiếng',
  camera: 'Bật hình',
  neither: 'Để tắt',
  missing: 'Mời cắm thiết bị rồi thử lại.',
} as const);
