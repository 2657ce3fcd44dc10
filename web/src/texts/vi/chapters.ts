/** A session's chapters and key points, beside the player. */
import { texts } from '$lib/i18n';

export const t = texts({
  contents: 'Nội dung buổi họp',
  'tab.chapters': 'Biên bản',
  'tab.transcript': 'Bản máy chép',
  'tab.people': 'Từng người',
  'line.conclusion': 'kết luận',
  'line.reserved': 'bảo lưu ý kiến',
  unheardInItem: 'Máy không thấy lời nói của đồng chí này trong bản ghi mục {item}.',
  unheardAtAll: 'Máy không thấy lời nói của đồng chí này trong bản ghi.',
  listen: 'Nghe',
  heard: 'Đã nghe',
  reload: 'Cập nhật',
  'count.roll': 'Điểm danh',
  'count.vote': '{n} biểu quyết',
  'count.incident': '{n} sự việc',
  'count.item': '{n} trích đoạn',
  unheard: '{n} điểm chính chưa nghe',
  left: 'Còn: {points}.',
  playAll: 'Nghe các điểm chính ({minutes} phút)',
  playing: 'Đang nghe các điểm chính',
  pause: 'Tạm dừng',
  next: 'Điểm chính tiếp',
  noTranscript: 'Buổi họp này chưa có bản máy chép.',
});
