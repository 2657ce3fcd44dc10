/** Listening to a paper. */
import { texts } from '$lib/i18n';

const readAloud = {
  listen: 'Nghe đọc',
  resume: 'Nghe tiếp',
  pause: 'Tạm dừng',
  waiting: 'Đang chuẩn bị…',
  unplayable: 'Máy chưa phát được tiếng. Mời đồng chí bấm lại.',
} as const;

export const t = texts(readAloud);
