/** The preview of an upload, before it is published. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Xem trước: {name}',
  private: 'Chỉ đồng chí thấy bản này.',
  omitted: 'Đã bỏ: {list}.',
  'omitted.comments': 'nhận xét bên lề',
  'omitted.deletions': 'chữ đã xóa khi sửa bản thảo',
  'omitted.hidden_text': 'chữ ẩn',
  'omitted.unseen_text': 'chữ bị bôi đen, bị che hoặc trùng màu nền',
  'omitted.covered_pictures': 'phần ảnh bị che hoặc đã cắt',
  'omitted.hidden_sheets': 'trang tính ẩn',
  'omitted.hidden_cells': 'hàng, cột ẩn',
  'omitted.unprinted_cells': 'ô ngoài vùng in',
  'omitted.hidden_slides': 'trang chiếu ẩn',
  'omitted.notes': 'ghi chú trình chiếu',
  'omitted.links': 'phim, ảnh liên kết ngoài',
  'omitted.embedded_files': 'tệp kèm bên trong PDF',
  'omitted.signatures': 'chữ ký số',
  'omitted.author': 'thông tin người soạn',
  unsigned: 'Bản này không còn chữ ký số.',
  'unsigned.more': 'Muốn giữ chữ ký số, mời xin người ký một bản không có phần đã bỏ.',
  textOnly: 'Máy chủ chỉ giữ được phần chữ.',
  'textOnly.more':
    'Ảnh, nhận xét, chữ ẩn và chữ đã xóa bị bỏ. Muốn giữ hình thức, mời gửi bản PDF.',
  doubts: '{count} chỗ cần đối chiếu',
  'doubts.show': 'Xem chỗ {n}',
  discard: 'Không gửi',
});
