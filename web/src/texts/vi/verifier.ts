/** The page that verifies a dossier. Its verdicts are worded in server/verify. */
export const verifier = {
  title: 'Kiểm tra hồ sơ buổi họp',
  help: 'Hồ sơ được kiểm ngay trên máy này, không gửi đi đâu và không cần mạng.',
  language: 'English',
  choose: 'Chọn tệp hồ sơ',
  drop: 'hoặc kéo tệp ho-so-….zip thả vào đây',
  checking: 'Đang kiểm. Buổi họp dài có thể mất vài phút.',
  checks: 'Xem từng mục đã kiểm',
  grounds: 'Xem căn cứ',
  caveats: 'Lưu ý',
  skipped: 'Không kiểm được',
  'trust.help':
    'Nếu chữ ký số hoặc dấu thời gian do nơi khác cấp, mời đồng chí chọn chứng thư gốc và danh sách thu hồi của nơi đó. Xin lấy từ chính nơi cấp, không lấy từ người đưa hồ sơ.',
  trust: 'Chọn chứng thư gốc',
  'trust.unfit': 'không dùng được, cần tệp .cer, .crt, .pem, .p7b hoặc .crl',
  distrust: 'Bỏ các chứng thư đã chọn',
  known:
    'Để biết hồ sơ có đúng của nơi lập không, mời đồng chí gõ mã đối chiếu do chi bộ hoặc cấp trên đọc cho, mỗi mã một dòng.',
  again: 'Kiểm lại với mã này',
  unknown: 'Chưa kết luận được',
  failed:
    'Trình duyệt không đọc được tệp hoặc không chạy được phần kiểm tra. Mời đồng chí chọn lại tệp ZIP, hoặc mở trang này bằng Chrome, Edge hay Firefox bản mới.',
  save: 'Lưu trang này thành một tệp để dùng về sau',
} as const;
