/** A guest's own page. */
export const guestPage = {
  title: 'Khách dự họp',
  'stage.unknown':
    'Đường dẫn này chưa hoặc không còn dùng được. Nếu vừa xin dự, mời đồng chí chờ ít phút; nếu chờ lâu, xin gọi bí thư chi bộ.',
  'stage.expired':
    'Đường dẫn đã hết hạn, buổi họp đã đổi giờ hoặc lời mời đã rút. Mời đồng chí gọi bí thư chi bộ.',
  'stage.elsewhere':
    'Đường dẫn này đang dùng ở trình duyệt khác. Mời đồng chí bấm “Thôi dự họp” ở đó, hoặc gọi bí thư chi bộ.',
  'stage.early': 'Buổi họp chưa khai mạc. Giờ họp: {time}, {day}.',
  'stage.asking': 'Đang chờ chủ trì mời vào. Hội nghị không nghe, không thấy đồng chí.',
  'stage.out': 'Đồng chí đang ở ngoài buổi họp. Hội nghị không nghe, không thấy đồng chí.',
  'stage.ended': 'Buổi họp đã kết thúc.',
  'closed.private':
    'Hội nghị đang ở phần không mời đồng chí dự, hoặc đang giải lao; không ai nghe, không ai thấy đồng chí. Xin chờ đến phần của đồng chí.',
  'closed.over':
    'Phần họp mời đồng chí dự đã kết thúc. Xin cảm ơn. Nếu chủ trì hẹn quay lại phần đó, xin để trang này mở.',
  askedEarly: 'Đồng chí đã sẵn sàng. Xin để trang này mở: khi khai mạc, máy tự xin vào họp.',
  disconnected: 'Máy này đã ngắt kết nối. Mời đồng chí bấm “Xin vào họp” để vào lại.',
  ownSilenceWhy: 'Mời bật tiếng, nói gần máy hơn, hoặc tải lại trang rồi vào lại.',
  recorded: 'Tên, tiếng và hình của đồng chí được lưu vào hồ sơ gửi cấp ủy cấp trên.',
  waitResume: 'Chờ chủ trì mời họp tiếp.',
  listens: 'Mọi người thấy tên đồng chí. Đồng chí nghe và xem; máy này không gửi tiếng, hình.',
  enter: 'Xin vào họp',
  enterUnseen: 'Xin vào, tắt hình',
  role: 'Khách mời',
  reconnecting: 'Mất kết nối. Máy đang tự nối lại.',
  handRaised: 'Xin chờ chủ trì mời phát biểu.',
  somebody: 'một người dự họp',
  leave: 'Thôi dự họp',
} as const;
