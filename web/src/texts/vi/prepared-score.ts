/** The score that a leader prepares before the session. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Chấm điểm trước',
  lead: 'Đây là điểm dự kiến. Hội nghị vẫn xem và thông qua trong buổi họp.',
  judged: 'Hội nghị tự đánh giá',
  measured: 'Máy tự điền trong buổi họp',
  most: 'tối đa {most}',
  'if.papers': 'Nếu buổi họp không có tài liệu thì lấy điểm này.',
  'if.tasks': 'Nếu không có việc đến hạn thì lấy điểm này.',
  sum: 'Phần tự đánh giá: {total}/{most} điểm',
  save: 'Lưu điểm dự kiến',
  saved: 'Đã lưu. Trong buổi họp, bảng điểm sẽ mở sẵn với các điểm này.',
  home: 'Về Tháng này',
  ended: 'Buổi họp đã kết thúc. Điểm của buổi họp ghi trong biên bản.',
  unscored: 'Loại buổi họp này không chấm điểm.',
  filled: 'Đã điền theo điểm chấm trước.',
  all: 'Chấm chung một mức, rồi sửa tiêu chí nào khác:',
  'all.half': 'Đạt một nửa',
  'all.most': 'Đạt phần lớn',
  'all.full': 'Đạt đủ',
} as const);
