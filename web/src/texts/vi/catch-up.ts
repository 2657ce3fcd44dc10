/** What an absent member reads after a session. */
import { texts } from '$lib/i18n';

export const catchUp = {
  noVote: 'Buổi họp không biểu quyết việc nào.',
  whole: 'Đọc cả nghị quyết',
  conclusion: 'Chủ trì kết luận',
  task: 'Việc của đồng chí, hạn {day}',
  minutes: 'Đọc biên bản',
  read: 'Tôi đã đọc',
  readWhy: 'Bí thư sẽ biết đồng chí đã đọc. Đã đọc không có nghĩa là có mặt hay tán thành.',
  absentees: 'Người vắng đọc kết quả',
} as const;
export const t = texts(catchUp);
