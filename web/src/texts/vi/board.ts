/** Checking a secret vote's box on this device, and the counting board's part in it. */
export const board = {
  notLoaded: 'Máy chưa tải xong phần bỏ phiếu kín. Mời đồng chí kiểm tra mạng rồi thử lại.',
  key: 'Máy không xác nhận được hòm phiếu này. Mời đồng chí báo chủ trì cho bỏ phiếu lại.',
  log: 'Thông tin về hòm phiếu không khớp với nhật ký buổi họp. Mời đồng chí báo chủ trì.',
  ballots:
    'Phiếu trong hòm không khớp với phiếu đã gửi, nên máy không mở. Mời đồng chí báo chủ trì.',
  few: 'Số phiếu quá ít để giữ kín, nên máy không mở. Mời đồng chí báo chủ trì cho bỏ phiếu lại.',
  twice: 'Máy này đã mở hòm với số phiếu khác và không mở lần nữa. Mời đồng chí báo chủ trì.',

  board: 'Ban kiểm phiếu',
  preparing: 'Máy đang chuẩn bị hòm phiếu.',
  stay: 'Đồng chí ở ban kiểm phiếu, xin giữ nguyên trang này.',
  elsewhere: 'Máy này không mở được hòm phiếu.',
  useOther: 'Mời đồng chí dùng máy đã vào họp lúc trước, hoặc báo chủ trì.',
  holdsPart: 'Ban kiểm phiếu còn cần máy này để mở hòm phiếu.',
  holdsPartWhy: 'Xin đồng chí chưa đăng xuất, để chi bộ không phải bỏ phiếu lại.',
  notReady: 'Máy chưa sẵn sàng cho việc kiểm phiếu.',
  due: 'Hòm phiếu đang chờ ban kiểm phiếu mở.',
  show: 'Kiểm phiếu',
  objections: 'Có ý kiến cần làm rõ trước khi mở hòm:',
  checking: 'Máy đang soát phiếu…',
  voted: '{count} đồng chí đã bỏ phiếu',
  notVoted: '{count} đồng chí không có phiếu',
  compare: 'Nếu danh sách đúng, mời đồng chí mở hòm.',
  open: 'Mở hòm phiếu',
  opening: 'Đang mở hòm phiếu…',
  retry: 'Thử lại',
} as const;
