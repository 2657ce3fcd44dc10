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
  permit: 'Ghi văn bản cấp trên cho phép họp trực tuyến',
  'permit.do': 'Ghi văn bản',
  reasons: 'Ghi lý do của các đồng chí không họp tập trung được',
  'reasons.help':
    'Đã ghi {away}, cần {needed} đồng chí mới được họp trực tuyến. Bấm “Sửa” bên tên, rồi chọn “Lý do không họp tập trung được”.',
  cards: 'Mời đảng viên đăng nhập, cấp thẻ mã',
  'cards.help':
    'Còn {n} đồng chí. Bấm “Sửa” bên tên, rồi “Mời đăng nhập lần đầu”; ai không quen mở khóa bằng điện thoại thì “Cấp thẻ mã”.',
  'cards.do': 'Mở danh sách',
  summons: 'Soạn và triệu tập buổi họp đầu tiên',
  'summons.do': 'Soạn buổi họp',
  'summons.go_on': 'Soạn tiếp',
} as const;
