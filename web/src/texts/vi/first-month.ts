/** An officer's steps in a new cell's first month. */
import { texts } from '$lib/i18n';

export const firstMonth = {
  title: 'Tháng đầu của chi bộ',
  of: 'Tháng đầu của',
  more: 'Các chi bộ mới khác sẽ hiện ở đây khi những chi bộ trên đã xong.',
  done: 'Đã xong:',
  later: 'Để sau',
  rules: 'Xác nhận quy định',
  'rules.open': '{n} câu hỏi',
  'rules.done': 'Đã ghi văn bản',
  authorisation: 'Cho phép họp trực tuyến',
  'authorisation.open': 'Chưa gửi văn bản',
  'authorisation.done': '{number}, đến hết {day}',
  'authorisation.number': 'Số văn bản',
  'authorisation.number.hint': 'Ví dụ: 26-CV/ĐU',
  'authorisation.no_number': 'Chưa có số văn bản. Mời đồng chí ghi số.',
  'authorisation.date': 'Ngày ký',
  'authorisation.no_day': 'Chưa có ngày. Mời đồng chí viết ngày như {example}.',
  'authorisation.until': 'Có giá trị đến',
  'authorisation.year': 'Hết năm {year}',
  'authorisation.other': 'Ngày khác',
  'authorisation.last': 'Ngày cuối cùng',
  'authorisation.file': 'Bản đã ký (nếu có)',
  'authorisation.effect': 'Văn bản tự vào hồ sơ của chi bộ. Bí thư không phải nhập lại.',
  'authorisation.to': 'Cho phép {cell} họp trực tuyến',
  'authorisation.final': 'Gửi rồi thì không sửa được.',
  'authorisation.send': 'Gửi xuống chi bộ',
  devices: 'Đăng ký máy của đảng viên',
  'devices.count': 'Đã xong {enrolled}/{members}',
  'devices.no_list': 'Chi bộ chưa gửi danh sách',
} as const;

export const t = texts(firstMonth);
