/** The page that opens without a connection. */
import { texts } from '$lib/i18n';

export const offline = {
  title: 'Chưa kết nối được',
  nothing: 'Máy này không lưu thông báo triệu tập nào. Có mạng lại, trang sẽ tự mở.',
  saved: 'Đây là bản lưu lúc {when}. Có mạng lại, trang sẽ tự mở.',
  retry: 'Thử lại',
  summons: 'Thông báo triệu tập, {cell}',
  agenda: 'Chương trình',
  papers: 'Tài liệu',
  withheld: '{count} tài liệu khác chỉ đọc được khi có mạng.',
  missing: 'Phần này chưa lưu trên máy. Mời đồng chí mở lại khi có mạng.',
  back: 'Quay lại',
  connected: 'Đã có mạng lại.',
  open: 'Mở trang',
  leaving: 'Không dùng máy này nữa?',
  forgetLead: 'Máy sẽ xóa mọi bản lưu và tắt thông báo. Có mạng mới lưu lại được.',
  forget: 'Xóa bản đã lưu',
} as const;

export const t = texts(offline);
