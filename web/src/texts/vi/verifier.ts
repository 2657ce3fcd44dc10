/** The page that verifies a dossier. Its verdicts are worded in server/verify. */
export const verifier = {
  title: 'Kiểm tra hồ sơ buổi họp',
  help: 'Hồ sơ được kiểm ngay trên máy này, không gửi đi đâu và không cần mạng.',
  choose: 'Chọn tệp hồ sơ',
  drop: 'hoặc kéo tệp ho-so-….zip thả vào đây',
  checking: 'Đang kiểm. Buổi họp dài có thể mất vài phút.',
  checks: 'Xem từng mục đã kiểm',
  skipped: 'Trang này không kiểm',
  'skipped.how':
    'Để kiểm cả những phần đó, mời đồng chí nhờ người quản trị chạy lệnh chibo verify.',
  known:
    'Để biết hồ sơ có đúng của nơi lập không, mời đồng chí gõ mã đối chiếu do chi bộ hoặc cấp trên đọc cho, mỗi mã một dòng.',
  again: 'Kiểm lại với mã này',
  unknown: 'Chưa kết luận được',
  failed:
    'Trình duyệt không đọc được tệp hoặc không chạy được phần kiểm tra. Mời đồng chí chọn lại tệp ZIP, hoặc mở trang này bằng Chrome, Edge hay Firefox bản mới.',
  save: 'Lưu trang này thành một tệp để dùng về sau',
} as const;
