/** The administrator's checklist of a new installation. */
export const setup = {
  codes: 'Cất mã dự phòng',
  'codes.help': 'Để vào được khi đồng chí mất máy hoặc đổi máy.',
  'codes.do': 'Lấy mã',
  list: 'Nhập danh sách',
  'list.help': 'Một bảng tính ghi chi bộ, đảng viên và chức vụ.',
  'pair.cell': 'Kết nối với cấp trên',
  'pair.cell.help': 'Gọi người quản trị máy chủ của cấp ủy để lấy địa chỉ và mã ghép.',
  'pair.committee': 'Kết nối với chi bộ',
  'pair.committee.help': 'Đọc địa chỉ {address} và mã ghép cho người quản trị máy chủ của chi bộ.',
  'pair.awaited':
    'Máy chủ {name} chưa trả lời. Bước này tự xong vài phút sau khi người quản trị bên đó xác nhận mã đối chiếu dưới đây.',
  'pair.no_name': 'Ghi tên cấp ủy trước',
  'name.cell': 'Ghi tên cấp ủy cấp trên',
  'name.cell.help': 'Tên này đứng đầu biên bản. Máy chủ tự lấy tên khi đã kết nối với cấp trên.',
  'name.do': 'Ghi tên',
  'name.committee': 'Ghi tên cấp ủy',
  'name.committee.help':
    "Tên này được in trên văn bản. Trên máy chủ, chạy sudo chibo setup --name 'Đảng ủy xã …' rồi khởi động lại chibo.",
  leaders: 'Mời bí thư và phó bí thư',
  'leaders.help': 'Bí thư sẽ mời các đảng viên còn lại. Xong khi họ đã đăng nhập.',
  'leaders.early':
    'Đang chờ cán bộ cấp trên xác nhận quy định. Ai vào trước lúc đó sẽ phải đặt mật khẩu.',
  'leaders.no_list': 'Nhập danh sách trước',
  'leaders.none': 'Danh sách chưa ghi ai là bí thư.',
  'leaders.none.do': 'Ghi chức vụ',
  'leaders.all': 'Mời tất cả',
  'leaders.print': 'In lời mời',
  officer: 'Cử cán bộ theo dõi',
  'officer.help':
    'Cán bộ sẽ xác nhận quy định, cho phép họp trực tuyến và đăng ký máy của đảng viên. Xong khi cán bộ đã đăng nhập.',
  'officer.do': 'Thêm cán bộ',
  backup: 'Sao lưu',
  'backup.help': 'Xong khi máy chủ đã tự sao lưu được một lần.',
  'backup.do': 'Cách cài đặt',
  'backup.folder':
    'Trong tệp cài đặt của máy chủ, đặt CHIBO_BACKUP_DIR là một thư mục trên ổ khác, rồi khởi động lại chibo. Bản đầu tiên được tạo ngay, sau đó mỗi đêm một bản.',
  'backup.keys':
    'Đặt cả CHIBO_BACKUP_PASSPHRASE_FILE để bản sao lưu có khóa. Cất mật khẩu ấy và một bản sao lưu ở ngoài máy chủ này.',
  'backup.close': 'Đóng',
  administrator: 'Thêm người quản trị thứ hai',
  'administrator.help': 'Để việc không dừng khi đồng chí vắng. Xong khi người đó đã đăng nhập.',
  'administrator.do': 'Thêm người',
  invite: 'Mời đồng chí {name}',
  'invite.again': 'Mời lại đồng chí {name}',
  'invite.again.help': 'Mời lại thì đường dẫn cũ hết dùng được.',
} as const;
