/** Roles and access that need a second person. */
export const approvals = {
  title: 'Việc cần hai người',
  asked: 'Đồng chí {by} đề nghị lúc {time}, {day}.',
  forSelf:
    'Người đề nghị xin quyền này cho chính mình. Chỉ đồng ý nếu đã có quyết định phân công: quyền này có thể mở hồ sơ của các buổi họp trước.',
  forOther:
    'Quyền này có thể mở hồ sơ của các buổi họp trước. Chỉ đồng ý nếu đã có quyết định phân công, và chính người được giao dùng tài khoản ấy.',
  forReset:
    'Gặp hoặc gọi cho chủ tài khoản trước. Chỉ đồng ý nếu chính đồng chí ấy đã xin cấp lại mật khẩu: ai nhận đường dẫn mới sẽ vào được tài khoản.',
  fromList: 'Chỉ đồng ý nếu đồng chí biết việc này là đúng. Chưa rõ thì hỏi chính người ấy.',
  consent: 'Chỉ đồng ý nếu đúng là có việc sinh hoạt ở chi bộ ấy.',
  confirm:
    'Mật khẩu hoặc thẻ mã do nơi khác cấp. Hỏi chính đồng chí ấy: có tự đăng nhập được không? Nếu không, về danh sách đảng viên, bấm “Giúp vào lại”.',
  approve: 'Đồng ý',
  refuse: 'Không đồng ý',
  approved: 'Đồng chí đã đồng ý.',
  refused: 'Đồng chí đã từ chối.',
  waitsFor: 'Đang chờ một trong các đồng chí: {names}.',
  none: 'Không còn đề nghị nào đang chờ.',
  home: 'Về trang đầu',
  waits: 'Chưa có hiệu lực: cần người thứ hai đồng ý.',
  waitsWhy: 'Hệ thống đã báo cho những người có thể đồng ý.',
  who: 'Xem đề nghị',
} as const;
