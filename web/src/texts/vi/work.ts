/** Tasks between two sessions, and reports on them. */
import { texts } from '$lib/i18n';

export const work = {
  title: 'Công việc',
  mine: 'Việc chi bộ giao cho tôi',
  none: 'Đồng chí không có việc nào đang được giao.',
  all: 'Việc chi bộ đang theo dõi',
  allNone: 'Không có việc nào khác đang mở.',
  allWhy: 'Việc được giao và kiểm điểm trong buổi họp.',
  petitions: 'Kiến nghị với cấp trên',
  petitionsNone: 'Chi bộ chưa có kiến nghị nào.',
  due: 'Việc giao, hạn {day}',
  dueOf: 'Đồng chí {name}, hạn {day}',
  unvoted: 'Chủ trì giao, không qua biểu quyết',
  overdue: 'Quá hạn',
  'outcome.done': 'Chi bộ ghi nhận đã hoàn thành',
  'outcome.dropped': 'Chi bộ cho thôi thực hiện',
  report: 'Báo tiến độ',
  noReport: 'Chưa báo tiến độ',
  'reported.ongoing': 'Báo đang làm ngày {day}',
  'reported.done': 'Báo đã xong ngày {day}',
  'reported.blocked': 'Báo đang vướng ngày {day}',
  state: 'Việc này đến đâu',
  'state.ongoing': 'Đang làm',
  'state.done': 'Đã xong',
  'state.blocked': 'Đang vướng, cần giúp',
  text: 'Đã làm được gì, còn vướng gì',
  seenBy: 'Bí thư, phó bí thư thấy ngay; người dự buổi họp tới cũng thấy.',
  send: 'Gửi báo cáo',
  cancel: 'Thôi',
  unread: 'Chưa tải được báo cáo tiến độ.',
} as const;
export const t = texts(work);
