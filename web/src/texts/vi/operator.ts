/** Who runs this server, and whom to call, on the pages before signing in. */
export const operator = {
  forgot: 'Quên mật khẩu?',
  callHelper: 'Gọi\u00a0{phone}',
  runBy: 'Trang này do',
  runOnly: 'quản lý.',
  runAt: 'quản lý, máy chủ đặt tại {place}.',
  callHelp: 'Gọi người hỗ trợ: {phone}',
} as const;
