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

  codeLabel: 'Mã đăng nhập, 6 số',
  codeMissing: 'Mã có 6 số. Mời đồng chí nhập đủ.',
  recoveryLabel: 'Mã dự phòng',
  entered: 'Đã đăng nhập. Đang mở…',

  demoFill: 'Điền giúp',
} as const;
