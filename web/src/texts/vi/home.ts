/** A member's home page. */
import { texts } from '$lib/i18n';

export const home = {
  title: 'Tháng này',
  now: 'Việc cần làm',
  nothing: 'Chưa có buổi họp nào sắp tới',
  nothingWhy: 'Thông báo triệu tập sẽ hiện ở đây.',
  former: 'Đồng chí hiện không sinh hoạt ở chi bộ nào trên máy chủ này.',
  sign: 'Mời đồng chí ký {documents}',
  signAct: 'Đọc và ký',
  catchUp: 'Đồng chí vắng buổi họp ngày {day}',
  confirm: 'Mời đồng chí xác nhận buổi họp ngày {day} với cấp trên',
  confirmWhy: 'Xác nhận ở trang {host}, không qua chi bộ.',
  confirmHide: 'Không nhắc nữa',
  confirmPage: 'Xác nhận với cấp trên',
  resolution: 'Nghị quyết ngày {day} đã ký',
  resolutionAct: 'Đọc nghị quyết',
  latestResolution: 'Nghị quyết gần nhất',
  resolutionOf: 'Nghị quyết ngày {day}',
  more: 'Trang khác',
  notices: 'Thông báo',
  opinions: 'Hỏi, góp ý',
  record: 'Hồ sơ của tôi',
} as const;
export const t = texts(home);
