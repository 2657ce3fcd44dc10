/** The printed ballot paper and counting form. */
import { texts } from '$lib/i18n';

const paperForms = {
  party: 'ĐẢNG CỘNG SẢN VIỆT NAM',
  stamp: '(Đóng dấu)',
  'title.election': 'PHIẾU BẦU CỬ',
  'title.question': 'PHIẾU BIỂU QUYẾT',
  'title.classes': 'PHIẾU XẾP LOẠI',
  'how.strike': 'Bầu không quá {seats} đồng chí. Không bầu ai thì gạch giữa cả họ và tên người đó.',
  'how.rows': 'Mỗi dòng đánh dấu X vào một ô.',
  'how.question': 'Đánh dấu X vào một ô.',
  unsigned: 'Không ký tên, không viết thêm vào phiếu.',
  number: 'STT',
  name: 'Họ và tên',
  form: 'BIÊN BẢN KIỂM PHIẾU',
  session: '{title}, ngày {day}.',
  base: 'Tổng số đảng viên được tính: {base}. Cần {needed} phiếu.',
  papers: 'Số phiếu',
  marks: 'Kết quả, chỉ đếm trên phiếu hợp lệ',
  board: 'BAN KIỂM PHIẾU',
  sign: '(Ký, ghi rõ họ tên)',
} as const;

export const t = texts(paperForms);
