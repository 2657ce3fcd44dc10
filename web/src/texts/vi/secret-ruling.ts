/** The form for a ruling that allows secret ballots on devices. */
import { texts } from '$lib/i18n';

const limits = {
  limits: 'Trước khi cho phép, cấp ủy cần biết',
  promise:
    'Máy chủ không nhận lựa chọn của từng người ở dạng đọc được. Có những điều không bảo đảm:',
  'limit.page': 'Người vận hành máy chủ nếu sửa trang bỏ phiếu thì có thể đọc hoặc đổi lựa chọn.',
  'limit.watched': 'Không ngăn được người đứng cạnh nhìn hoặc ép buộc.',
  'limit.unanimous': 'Ai đã bỏ phiếu được ghi lại. Mọi phiếu giống nhau thì lựa chọn cũng lộ.',
  'limit.operator':
    'Hai máy chủ thông đồng, hoặc do cùng một người vận hành, thì lựa chọn có thể bị lộ.',
  'limit.review': 'Cách làm này chưa được chuyên gia mật mã thẩm định.',
} as const;

export const secretRuling = {
  method: 'Bỏ phiếu kín trên máy',
  'method.true': 'Cho phép',
  'method.false': 'Không cho phép',
  lifted: 'Việc mà văn bản cho phép tiến hành trực tuyến',
  'lifted.election': 'Bầu cử',
  'lifted.personnel': 'Nhân sự: xóa tên, công nhận tiến bộ; gõ bản tự kiểm điểm',
  'lifted.classify_member': 'Xếp loại đảng viên',
  'lifted.discipline': 'Kỷ luật',
  'lifted.congress': 'Đại hội chi bộ',
  'lifted.help': 'Việc không đánh dấu vẫn không được tiến hành trực tuyến.',
  both: 'Cấp trên ghi là bắt buộc thì máy chủ của chi bộ tự nhận. Nếu không, cần ghi ở cả hai máy chủ.',
  ...limits,
} as const;

export const t = texts(secretRuling);

export const forRecord = texts(limits);
