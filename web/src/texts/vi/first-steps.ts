/** The way from an empty installation to its first session. */
export const firstSteps = {
  title: 'Việc tiếp theo',
  done: 'Đã xong',

  // The administrator of a cell's installation.
  'cell.cell': 'Thêm chi bộ',
  'cell.members': 'Nhập danh sách đảng viên',
  'cell.members.help': 'Từ Excel, từ sổ đảng viên, hoặc thêm từng đồng chí.',
  'cell.members.do': 'Mở danh sách',
  'cell.lead': 'Ghi đồng chí giữ chức bí thư',
  'cell.lead.help': 'Bí thư cấp thẻ mã cho đảng viên và triệu tập buổi họp.',
  'cell.lead.do': 'Ghi chức vụ',
  'cell.enter': 'Mời bí thư đăng nhập lần đầu',
  'cell.enter.help': 'Đồng chí {name} chưa đăng nhập.',
  'cell.peer': 'Ghép với máy chủ của cấp ủy',
  'cell.peer.help': 'Báo cáo sau họp được gửi tới đó.',

  // The administrator of an upper committee's installation.
  'committee.officer': 'Thêm cán bộ cấp trên',
  'committee.officer.help': 'Cán bộ cấp trên theo dõi các chi bộ và duyệt báo cáo.',
  'committee.enter': 'Mời cán bộ cấp trên đăng nhập lần đầu',
  'committee.enter.help': 'Đồng chí {name} chưa đăng nhập.',
  'committee.peer': 'Ghép với máy chủ của chi bộ',
  'committee.peer.help': 'Chi bộ hiện ra ở trang theo dõi sau khi ghép.',

  'cell.do': 'Thêm',
  'enter.do': 'Tạo đường dẫn mời',
  'peer.do': 'Ghép máy chủ',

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
