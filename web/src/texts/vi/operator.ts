/** Who runs this server, and whom to call, on the pages before signing in. */
export const operator = {
  runBy: 'Trang này do',
  runOnly: 'quản lý.',
  runAt: 'quản lý, máy chủ đặt tại {place}.',
  callHelp: 'Gọi người hỗ trợ: {phone}',
  cannotGetIn: 'Tôi không vào được',
} as const;
