/** The account page's list of sign-ins and failed attempts. */
export const signInHistory = {
  title: 'Các lần đăng nhập gần đây',
  advice: 'Nếu có lần không phải mình, mời đồng chí đổi mật khẩu và báo người quản trị.',
  'outcome.signed_in': 'Đã đăng nhập',
  'outcome.called': 'Gọi điện vào họp',
  'outcome.unfinished': 'Đăng nhập chưa xong',
  'outcome.wrong_password': 'Sai mật khẩu',
  'outcome.wrong_factor': 'Xác thực không thành',
  'outcome.locked': 'Tạm chặn vì sai nhiều lần',
  times: '({n} lần)',
  address: 'Địa chỉ mạng {address}',
  more: 'Xem thêm',
} as const;
