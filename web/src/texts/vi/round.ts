/** A round of party groups: its summary, and the time of one group. */
import { texts } from '$lib/i18n';

export const t = texts({
  progress: '{n}/{groups} tổ đã báo cáo.',
  met: 'Chi bộ đã sinh hoạt tháng {month}.',
  unmet: 'Đợt này chưa tính là sinh hoạt tháng {month}.',
  groups: 'Các tổ',
  'group.awaited': 'Chưa báo cáo',
  'group.convened': 'Đã triệu tập',
  'group.running': 'Đang họp',
  'group.broken_off': 'Cần họp lại',
  'group.closed': 'Đang gửi báo cáo',
  'group.reported': 'Đã báo cáo',
  when: '{time} ngày {day}, {chair} chủ trì',
  came: 'Có mặt {attended}/{expected}, vắng có lý do {excused}',
  'came.kept_out':
    'Có mặt {attended}/{expected}, vắng có lý do {excused}, chưa được vào họp {kept_out}',
  total: 'Cộng các tổ đã họp',
  votes: 'Biểu quyết',
  vote: '{group}: {approve}/{base} tán thành',
  replaced: 'Thay cho: “{words}”',
  opinions: 'Ý kiến',
  choose: 'Chọn giờ họp của tổ',
  again: 'Triệu tập lại tổ',
  starts: 'Bắt đầu',
  place: 'Nơi họp',
  send: 'Báo cho cả tổ',
  cancel: 'Thôi',
});
