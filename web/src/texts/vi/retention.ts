/** How long a recording is kept, its hold, and its destruction. */
export const retention = {
  title: 'Lưu giữ bản ghi',
  'state.kept': 'Đang lưu',
  'state.held': 'Đang giữ lại, không được hủy',
  'state.due': 'Đã hết thời hạn lưu',
  'state.asked': 'Chờ người thứ hai duyệt hủy',
  'state.approved': 'Đã duyệt, đang chờ hủy',
  'state.destroyed': 'Đã hủy theo quy định',
  'act.hold': 'Giữ lại, không cho hủy',
  'act.release': 'Thôi giữ lại',
  'act.ask': 'Đề nghị hủy bản ghi',
  'act.approve': 'Duyệt hủy bản ghi',
  'act.withdraw': 'Dừng việc hủy',
  'about.hold':
    'Dùng khi có kiểm tra, khiếu nại hoặc vụ việc. Hết thời hạn lưu cũng không ai hủy được cho đến khi thôi giữ. Cấp trên giữ lại thì chi bộ cũng không hủy được.',
  'about.release': 'Bản ghi trở lại thời hạn lưu thông thường.',
  'about.ask':
    'Chưa có gì bị xóa cho đến khi người thứ hai duyệt: một đồng chí cùng phụ trách, hoặc người quản trị.',
  'about.approve':
    'Hình, tiếng và những gì làm ra từ bản ghi ở máy này sẽ bị xóa, không lấy lại được. Biên bản, nghị quyết và nhật ký buổi họp vẫn còn.',
  'about.withdraw': 'Bản ghi được lưu tiếp. Muốn hủy thì phải đề nghị và duyệt lại.',
  reason: 'Lý do, hoặc văn bản làm căn cứ',
  back: 'Quay lại',
  certificate: 'Tải hồ sơ kèm chứng nhận hủy',
  none: 'Không có bản ghi nào hết thời hạn lưu, chờ hủy hay đang giữ lại.',
  who: 'Bí thư, phó bí thư hoặc cán bộ theo dõi đề nghị hủy ở trang bản ghi. Người quản trị có thể là người thứ hai duyệt.',
} as const;

/** Where the words differ for papers and documents. */
export const disposal = {
  'act.ask': 'Đề nghị hủy',
  'act.approve': 'Duyệt hủy',
  'about.release': 'Phần này trở lại thời hạn lưu thông thường.',
  'about.approve':
    'Các tệp của phần này ở máy này sẽ bị xóa, không lấy lại được. Nhật ký, biên bản, báo cáo, nghị quyết và quyết định vẫn còn.',
  'about.withdraw': 'Phần này được lưu tiếp. Muốn hủy thì phải đề nghị và duyệt lại.',
} as const;

/** Where the words differ again for ballots. */
export const ballots = {
  'state.due': 'Đang lưu; chỉ hủy khi hai người đồng ý',
  'state.destroyed': 'Đã hủy',
  'about.approve':
    'Các phiếu ở máy này sẽ bị xóa, không lấy lại được, và không cộng lại được nữa. Kết quả và tên người đã bỏ phiếu vẫn còn trong nhật ký.',
} as const;
