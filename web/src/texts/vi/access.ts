/** Who may see which dossier, who looked, and what reading was unusual. */
import { texts } from '$lib/i18n';

const purposes = {
  'ask.review': 'Xét báo cáo của chi bộ',
  'ask.compare': 'Đối chiếu biên bản, nghị quyết',
  'ask.complaint': 'Giải quyết đơn thư, kiến nghị',
  'ask.inspect': 'Kiểm tra, giám sát theo kế hoạch',
} as const;

export const access = {
  searches: 'Các lần tìm kiếm và tải số liệu trong tháng qua',
  'act.searched': 'tìm kiếm',
  'act.opinion': 'đọc một ý kiến của đảng viên',
  'act.tabled': 'tải bảng số liệu',
  'act.looked': 'xem hồ sơ',
  'act.filmed': 'yêu cầu dựng phim',
  'act.film': 'xem hoặc tải phim có mã',
  'act.read': 'đọc văn bản',
  'act.exported': 'tải hồ sơ',
  purpose: 'Mục đích: {purpose}',
  'purpose.none': 'Không nêu mục đích',
  members: 'Ai đã xem hồ sơ, bản ghi',
  'members.help':
    'Mỗi lần lãnh đạo chi bộ và cán bộ cấp trên xem hồ sơ, mở bản ghi của buổi họp đều được ghi lại ở đây. Ai tìm kiếm ra buổi họp này cũng được ghi tên, không kèm từ đã tìm.',

  'purpose.stated': 'Mục đích: {purpose}',
  'purpose.change': 'Đổi mục đích',
  'ask.why': 'Đồng chí mở bản ghi để làm gì?',
  'ask.why.help': 'Mục đích được ghi vào nhật ký truy cập; đảng viên dự họp đọc được.',
  ...purposes,
  'ask.other': 'Mục đích khác',
  'ask.open': 'Mở bản ghi',
  'ask.missing': 'Mời đồng chí ghi mục đích, ít nhất 3 ký tự.',
  cancel: 'Thôi',

  'grant.ask': 'Xin xem',
  'grant.ask.cell': 'Xin xem hồ sơ của {name}',
  'grant.ask.session': 'Xin xem hồ sơ này',
  'grant.ask.help':
    'Cán bộ theo dõi chi bộ hoặc người quản trị sẽ trả lời. Được đồng ý thì đồng chí xem được đến hết ngày đã định.',
  'grant.followers': 'Đang theo dõi chi bộ: {names}.',
  'grant.purpose': 'Xem để làm gì?',
  'grant.send': 'Gửi',
  'grant.sent': 'Đã gửi. Mời đồng chí mở lại trang này khi được đồng ý.',
  'grant.title': 'Đề nghị xem hồ sơ',
  'grant.task': '{name} xin xem hồ sơ',
  'grant.none': 'Chưa có ai xin xem.',
  'grant.cell': 'Mọi hồ sơ của {cell}',
  'grant.session': '{cell}: {title}',
  'grant.by': '{name}, {day}: {purpose}',
  'grant.state.asked': 'Đang chờ trả lời',
  'grant.state.refused': '{by} không đồng ý',
  'grant.state.running': '{by} cho xem đến hết {day}',
  'grant.state.ended': 'Đã hết hạn {day}',
  'grant.decide': 'Trả lời',
  'grant.until': 'Cho xem đến hết ngày',
  'grant.until.hint': 'Nhiều nhất {n} ngày.',
  'grant.end': 'Thu hồi quyền xem',
  'grant.cut': 'Đã thu hồi ngày {day}',
  'grant.give': 'Đồng ý',
  'grant.refuse': 'Không đồng ý',

  'follow.help':
    'Chi bộ chưa giao cho ai thì mọi cán bộ cấp trên đều xem được hồ sơ và bản ghi. Đã giao thì chỉ những đồng chí được giao xem được; đồng chí khác phải xin.',
  'follow.everybody': 'Chưa giao: mọi cán bộ cấp trên theo dõi',
  'follow.gone': '{name} (không còn là cán bộ cấp trên)',
  'follow.body': 'Cấp ủy',
  'follow.change': 'Giao',
  'follow.title': 'Giao theo dõi {name}',
  'follow.officers': 'Cán bộ theo dõi',
  'follow.none': 'Chưa có chi bộ nào gửi lịch họp hoặc báo cáo lên máy chủ này.',
  'follow.no_officers':
    'Chưa có cán bộ cấp trên nào. Mời đồng chí giao nhiệm vụ ở phần “Chi bộ và chức vụ” trước.',

  'unusual.help':
    'Trong một tháng qua, ai xem nhiều hồ sơ trong thời gian ngắn hoặc xem ban đêm. Mời đồng chí hỏi người đó nếu không rõ lý do.',
  'unusual.here': 'Trên máy chủ này',
  'unusual.committee': 'Cán bộ cấp trên xem hồ sơ của chi bộ',
  'unusual.none': 'Không có gì bất thường.',
  'unusual.unknown': 'Máy chủ của cấp trên chưa trả lời nên chưa biết.',
  'unusual.silent': 'Chưa trả lời nên chưa biết: {names}.',
  'unusual.many': '{n} hồ sơ trong {minutes} phút; từ {limit} hồ sơ trở lên là nhiều.',
  'unusual.night': '{n} hồ sơ ban đêm; ban đêm tính từ {from} giờ đến {to} giờ.',
  'unusual.when': '{from}, {day} đến {to}, {until}',
} as const;

export const forRecord = texts(purposes);
