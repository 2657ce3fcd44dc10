/** The projector view in the meeting room. */
import { texts } from '$lib/i18n';

export const projector = {
  title: 'Máy chiếu',
  fullScreen: 'Toàn màn hình',
  item: 'Mục {number}. {title}',
  speaking: 'Đang phát biểu:',
  present: 'Có mặt {present}/{base} đảng viên chính thức',
  vote: 'Biểu quyết',
  voting: 'Đang biểu quyết',
  counting: 'Đã kết thúc biểu quyết, chờ công bố',
  page: 'Trang {page}/{pages}, tự chuyển',
  cast: 'Đã biểu quyết: {cast}/{base}',
  approve: 'Giơ tay tán thành:',
  disapprove: 'Giơ tay không tán thành:',
  abstain: 'Giơ tay không có ý kiến:',
  ended: 'Buổi họp đã kết thúc.',
} as const;

export const t = texts(projector);
