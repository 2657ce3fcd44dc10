/** The way from an empty installation to its first session. */
export const firstSteps = {
  title: 'Việc tiếp theo',
  done: 'Đã xong',

  // How two installations are joined: the committee's begins.
  'way.cell':
    'Gọi người quản trị máy chủ của cấp ủy. Đồng chí ấy tạo mã ghép và đọc địa chỉ, mã; mời đồng chí ghi vào ô “Ghép với máy chủ khác”. Sau đó hai bên đọc mã đối chiếu cho nhau.',
  'way.committee':
    'Bấm “Tạo mã ghép”, rồi đọc địa chỉ {address} và mã cho người quản trị máy chủ của chi bộ. Khi bên kia ghép xong, mở lại trang này, hai bên đọc mã đối chiếu cho nhau.',

  // The secretary, whose cell has not met here yet.
  invite: 'Mời đảng viên đăng nhập',
  'invite.help': '{n}/{of} đồng chí đã vào.',
  'invite.do': 'Mời đảng viên',
  'invite.show': 'Ai đã vào được?',
  reasons: 'Ghi lý do không họp tập trung được',
  'reasons.help': 'Đã ghi {away}, cần {needed} đồng chí mới được họp trực tuyến.',
  'reasons.do': 'Ghi lý do',
  'reasons.save': 'Lưu',
  'reasons.cancel': 'Thôi',
  permit: 'Cấp trên cho phép họp trực tuyến',
  'permit.awaited': 'Đang chờ cán bộ cấp trên gửi văn bản. Văn bản sẽ tự vào hồ sơ chi bộ.',
  'permit.paper': 'Tôi có bản giấy',
  'permit.unpaired': 'Máy chủ chưa kết nối với cấp trên, nên mời đồng chí tự ghi văn bản.',
  'permit.do': 'Ghi văn bản',
  enrol: 'Đảng viên đăng ký máy với cấp trên',
  'enrol.help':
    'Hẹn cán bộ cấp trên gặp cả chi bộ một lần. Chưa đăng ký vẫn họp được, nhưng lời xác nhận sau họp chưa được tính là độc lập.',
  'enrol.count': 'Đã đăng ký {n}/{of}.',
} as const;
