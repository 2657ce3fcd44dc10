/** An invitation that is sent to one person through a messaging app. */
export const privateLink = {
  to: 'Gửi riêng cho đồng chí {name}, {phone}. Không gửi vào nhóm.',
  'to.no_phone': 'Trao riêng cho đồng chí {name}. Số đăng nhập của đồng chí ấy là {phone}.',
  copied: 'Đã chép lời mời. Mời đồng chí dán vào Zalo.',
  copy: 'Chép lời mời',
  zalo: 'Mở Zalo',
} as const;

export const forRecord = {
  message:
    'Mời đồng chí {name} vào Họp chi bộ. Đường dẫn dùng một lần, đến ngày {day}; không chuyển cho người khác: {link}',
} as const;
