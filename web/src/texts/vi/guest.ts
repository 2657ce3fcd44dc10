/** An officer of the upper committee who sits in. */
export const guest = {
  title: 'Dự họp với chi bộ',
  visit: 'Xin dự họp',
  'stage.unknown':
    'Đang chờ máy chủ của chi bộ nhận lời giới thiệu của cấp trên. Nếu chờ lâu, mời đồng chí gọi bí thư chi bộ.',
  'stage.asking': 'Đang chờ chủ trì mời vào.',
  'stage.in': 'Cả chi bộ thấy tên đồng chí. Đồng chí nghe và xem; máy này không gửi tiếng, hình.',
  'stage.out': 'Đồng chí đang ở ngoài buổi họp.',
  'stage.ended': 'Buổi họp đã kết thúc.',
  nobody: 'Chưa có ai gửi hình hoặc đang nói.',
  room: 'Phòng họp',
  leave: 'Thôi dự họp',
  asking: 'Đồng chí {name} ({committee}) xin dự họp.',
  in: 'Đồng chí {name} ({committee}) đang dự họp.',
  admit: 'Mời vào',
  refuse: 'Chưa mời vào',
  dismiss: 'Kết thúc lượt dự',
} as const;
