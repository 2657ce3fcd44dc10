/** The calendar of a cell, for its leaders and for officers. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Lịch sinh hoạt',
  only: 'Chỉ tính những buổi họp ghi trên hệ thống này.',
  month: 'Sinh hoạt thường kỳ',
  congress: 'Đại hội chi bộ',
  theme: 'Sinh hoạt chuyên đề',
  absence: 'Đảng viên vắng nhiều',
  report: 'Thời hạn sau buổi họp',
  missed: 'Cần xem xét',
  due: 'Lưu ý',
  met: 'Đã xong',
  none: 'Không có.',
  orphaned: 'Người thực hiện đã thôi sinh hoạt tại chi bộ. Giao lại việc này ở buổi họp tới.',
  made: 'Nêu ngày {day}',
  unanswered: 'Chờ trả lời',
  answer: 'Trả lời: {text}',
  'cells.none': 'Đồng chí chưa theo dõi chi bộ nào.',
});
