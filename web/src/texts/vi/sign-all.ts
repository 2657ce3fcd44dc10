/** Signing everything that waits, with one confirmation. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Ký tất cả văn bản',
  list: 'Văn bản chờ đồng chí ký',
  seen: 'Đã xem',
  unseen: 'Chưa xem',
  changed: 'Vừa thay đổi, cần xem lại',
  next: 'Xem tiếp: {title}',
  sign: 'Ký {n} văn bản',
  'sign.one': 'Ký văn bản này',
  busy: 'Chưa ký xong. Mỗi văn bản cần vài giây; kết quả sẽ hiện ở đây.',
  draft: 'Khi ký, nội dung này được chốt thành bản số 1.',
  edit: 'Ghi thêm trước khi ký',
  outside: 'Ký bằng USB ký số của tôi',
  'outside.only': 'Ở đây ký từng văn bản bằng USB ký số.',
  unread: 'Chưa mở được văn bản. Mời đồng chí tải lại trang để xem rồi ký.',
  later: '{title}: chờ đồng chí {name} ký trước.',
  'later.why': 'Người ghi ký trước, chủ trì ký sau để xác nhận.',
  'later.choice': 'Chờ thì chỉ phải ký một lần.',
  'later.wait': 'Đến lượt đồng chí, văn bản sẽ tự hiện ở đây.',
  signed: 'Đã ký: {titles}.',
  none: 'Không còn văn bản nào chờ đồng chí ký.',
  all: 'Xem tất cả văn bản',
  home: 'Về trang đầu',
} as const);
