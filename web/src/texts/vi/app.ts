/** The installed app: installation, push messages, offline reading and new builds. */
import { texts } from '$lib/i18n';

export const app = {
  newBuild: 'Đã có bản mới. Xong việc đang làm, mời đồng chí cập nhật.',
  update: 'Cập nhật',
  cutOff: 'Máy đang mất mạng.',
  readKept: 'Đọc bản đã lưu',

  title: 'Trên máy này',
  inApp: 'Ở đó không cài được ứng dụng, không nhận được thông báo. Mời chọn “{browser}”.',
  install: 'Biểu tượng trên màn hình chính',
  installed: 'Đã cài.',
  installPress: 'Cài ứng dụng',
  installLead: 'Lần sau chỉ cần bấm biểu tượng.',
  installIos: 'Bấm Chia sẻ, chọn “Thêm vào MH chính”. Mở biểu tượng đó rồi đăng nhập lại.',
  installMenu: 'Mở dấu ba chấm của trình duyệt, chọn “Thêm vào màn hình chính”.',

  push: 'Báo khi có buổi họp, tin mới',
  pushLead: 'Lời báo không ghi nội dung. Hãng trình duyệt chuyển lời báo và biết giờ gửi.',
  pushIsOn: 'Đang bật. E-mail và tin nhắn vẫn đến như cũ.',
  pushOn: 'Bật thông báo',
  pushOff: 'Tắt thông báo',
  pushNeedsInstall: 'Mời đồng chí cài ứng dụng như trên, rồi bật trong ứng dụng.',
  pushUnsupported: 'Trình duyệt này không nhận được thông báo.',
  pushDenied:
    'Máy chưa cho phép thông báo. Mời đồng chí cho phép trong cài đặt của trình duyệt, rồi bấm lại.',
  pushFailed: 'Trình duyệt chưa bật được thông báo. Mời đồng chí xem lại mạng, rồi bấm lại.',

  offline: 'Đọc khi không có mạng',
  offlineLead:
    'Lưu thông báo triệu tập và tài liệu đến một tuần sau buổi họp, trừ tài liệu về con người. Ai mở được máy cũng đọc được, nên chỉ lưu trên máy riêng.',
  offlineKept: 'Đã lưu {summonses} thông báo triệu tập, {papers} tài liệu. Đăng xuất thì xóa hết.',
  offlineEmpty: 'Đang bật. Thông báo triệu tập mới được lưu khi đồng chí mở ứng dụng.',
  offlineSaving: 'Đang lưu…',
  offlineOn: 'Lưu trên máy này',
  offlineOff: 'Xóa bản đã lưu',
  offlineFailed: 'Máy chưa lưu được. Mời đồng chí xem lại mạng và chỗ trống trên máy, rồi bấm lại.',
  signedIn: 'Đồng chí đã đăng nhập.',
  nextTimeUnlock: 'Lần sau chỉ cần mở khóa máy.',
} as const;

export const t = texts(app);
