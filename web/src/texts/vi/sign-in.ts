/** Before and around signing in. */
export const signIn = {
  title: 'Đăng nhập',
  lead: 'Mời đồng chí nhập số điện thoại đã đăng ký với chi bộ. Không có điện thoại thì nhập số có 6 chữ số được chi bộ cấp.',
  phone: 'Số điện thoại',
  password: 'Mật khẩu',
  enter: 'Đăng nhập',
  guide: 'Hướng dẫn',
  phoneMissing: 'Mời đồng chí nhập số điện thoại.',
  passwordMissing: 'Mời đồng chí nhập mật khẩu.',

  changePerson: 'Dùng số điện thoại khác',
  codeTitle: 'Nhập mã đăng nhập',
  codeLead: 'Mời đồng chí mở ứng dụng tạo mã, đọc 6 số ở dòng',
  codeLabel: 'Mã đăng nhập, 6 số',
  codeMissing: 'Mã có 6 số. Mời đồng chí nhập đủ.',
  codeTime: 'Còn',
  codeSeconds: '{seconds} giây',
  codeThen: ', sau đó mã đổi số mới.',
  recoveryLabel: 'Mã dự phòng',

  demoFill: 'Điền giúp',
} as const;
