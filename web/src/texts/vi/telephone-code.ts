/** The number and the personal code for attending by telephone. */
export const telephoneCode = {
  title: 'Dự họp qua điện thoại',
  dial: 'Gọi số {number}, bấm mã rồi bấm phím #.',
  dialUnknown: 'Gọi tổng đài của cơ quan, bấm mã rồi bấm phím #.',
  code: 'Mã: {code}',
  get: 'Lấy mã',
  replace: 'Lấy mã mới',
  replaces: 'Lấy mã mới thì mã cũ hết hiệu lực, cuộc gọi đang dùng mã cũ bị ngắt.',
  member: 'Cấp mã cho đồng chí',
  choose: 'Chọn một đồng chí',
  issue: 'Cấp mã',
  once: 'Mã chỉ hiện một lần và chỉ dùng cho buổi này. Mời đồng chí ghi lại, giữ kín.',
  tell: 'Mời đồng chí báo riêng mã này cho đồng chí {name}. Mã cũ, nếu có, đã hết hiệu lực. Lần đầu, xin đọc cho đồng chí ấy mục “Ghi gì, ai xem, khi nào hủy” ở trang Tài khoản.',
} as const;
