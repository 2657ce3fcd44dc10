/** The secretary's month, the summons for Zalo, and absence requests. */
import { texts } from '$lib/i18n';

export const month = {
  place: 'Tháng này',
  title: 'Tháng {month}/{year}',
  progress: '{cell} đã xong {done}/{all} việc',
  tasks: 'Việc trong tháng',
  'group.before': 'Trước buổi họp',
  'group.during': 'Buổi họp',
  'group.after': 'Sau buổi họp',
  'group.next': 'Kỳ tới',
  attention: 'Cần lưu ý',
  'attention.all': 'Xem thêm {n} việc',
  more: 'Việc khác',
  notices: 'Thông báo',
  'notices.unread': 'Thông báo ({n})',
  opinions: 'Hỏi, góp ý',
  rehearsal: 'Họp thử',

  online: 'Họp trực tuyến',
  'mode.online': 'họp trực tuyến',
  'mode.hybrid': 'kết hợp trực tuyến',
  'mode.in_room': 'họp tập trung',
  coming: 'sẽ dự',
  absent: 'xin vắng',
  silent: 'chưa trả lời',
  remind: 'Nhắc {n} đồng chí',
  reminded: 'Đã nhắc lúc {time}, {day}. Ai không nhận được tin thì cần gọi điện.',

  share: 'Chia sẻ qua Zalo',
  'share.copied': 'Đã chép, mời dán vào Zalo',
  'share.by_hand': 'Mời đồng chí chép lời mời này rồi dán vào nhóm Zalo.',
  'share.copy': 'Chép lời mời',
  'share.close': 'Xong',
  'share.line': 'Lời mời chỉ có giờ họp và đường dẫn, không có nội dung.',

  absences: 'Trả lời xin vắng',
  'absences.session': '{title}, {time} {weekday}, {day}',
  'absences.none': 'Chưa có đồng chí nào xin vắng.',
  'absences.rule':
    'Chưa trả lời hoặc đồng ý: điểm danh ghi vắng có lý do. Không đồng ý mà không đến: ghi vắng không lý do.',
  'absences.closed': 'Buổi họp đã điểm danh hoặc đã kết thúc nên không sửa được nữa.',
  'absences.no_count': 'Không tính vào tỷ lệ',
  'absences.entered_by': 'Đồng chí {name} ghi giúp',
  'absences.waiting': '{n} đồng chí xin vắng đang chờ trả lời',
  'absences.answered': 'Không còn ai chờ trả lời',
  'absences.back': 'Về Tháng này',
  accept: 'Đồng ý',
  'accept.all': 'Đồng ý cả {n}',
  refuse: 'Không đồng ý',
  'answer.accepted': 'Đã đồng ý',
  'answer.refused': 'Đã không đồng ý',
  'change.accepted': 'Đổi thành không đồng ý',
  'change.refused': 'Đổi thành đồng ý',
  withdraw: 'Báo lại là sẽ dự',
  enter: 'Ghi xin vắng qua điện thoại',
  'enter.who': 'Đồng chí xin vắng',
  'enter.choose': 'Chọn tên',
  'enter.missing': 'Mời đồng chí chọn tên người xin vắng.',
  'enter.reason': 'Lý do',
  'enter.act': 'Ghi lại',
  cancel: 'Thôi',
} as const;

export const forRecord = texts({
  'share.message':
    'Mời các đồng chí dự họp lúc {time} {weekday}, {day}.\nXem và trả lời (cần đăng nhập): {link}',
});
