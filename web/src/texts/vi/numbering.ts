/** The last numbers of a cell's documents. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Số văn bản',
  lead: 'Nếu chi bộ đã ban hành văn bản giấy, mời đồng chí nhập số cuối cùng của từng loại, trong dãy số bắt đầu từ năm {year}.',
  next: 'Tiếp theo: {number}',
  unfit: 'Mời đồng chí chỉ nhập số, ví dụ 23; nhập 0 nếu chưa có.',
  save: 'Lưu',
  saved: 'Đã lưu số văn bản.',
});
