/** The text of an agenda item: its page, the stage, and entering it as presented. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Nội dung trình bày',
  item: '{label}. {title}',
  presenter: '{name} trình bày',
  none: 'Mục này chưa có nội dung soạn trước.',
  hint: 'Gõ hoặc dán vào ô dưới.',
  'old.hint': 'Câu cũ tô vàng: chạm để sửa hoặc giữ.',
  'old.left': 'Còn {n} câu cũ, sẽ không được lưu.',
  'old.keepTable': 'Giữ bảng cũ này',
  take: 'Lấy từ “{name}”',
  clear: 'Xóa hết để soạn lại',
  sent: 'Lưu xong, cả chi bộ đọc được ngay.',
  unsent: 'Sẽ gửi khi triệu tập.',
  done: 'Xong',
  prepared: 'Nội dung soạn trước, mục {label}',
  who: 'Người trình bày mục {label}',
  present: 'Ghi đã trình bày',
  presented: 'Đã ghi',
  strike: 'Bỏ ghi',
});
