/** Single sign-on. `label` is what the administrator calls the provider. */
export const sso = {
  enter: 'Đăng nhập bằng {label}',
  checking: 'Đang kiểm tra…',
  notEntered: 'Chưa đăng nhập được',
  notLinked: 'Chưa liên kết được',
  declined: 'Trang của {label} chưa xác nhận đồng chí. Mời đồng chí làm lại, hoặc dùng mật khẩu.',
  toSignIn: 'Về trang đăng nhập',
  toAccount: 'Về mục Tài khoản',
  linked: 'Đã liên kết',
  linkedLead: 'Lần sau, đồng chí bấm “Đăng nhập bằng {label}”. Mật khẩu cũ vẫn dùng được.',
  lead: 'Liên kết một lần, từ đó không phải nhập mật khẩu của trang này.',
  link: 'Liên kết',
  since: 'Đã liên kết từ {day}.',
  unlink: 'Bỏ liên kết',
  unlinked: 'Đã bỏ liên kết.',
} as const;
