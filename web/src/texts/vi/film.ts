/** One film of a recording. */
export const film = {
  title: 'Cả buổi họp trong một tệp',
  help: 'Tệp MP4 xem được trên điện thoại và máy tính. Tệp đã tải về không còn được mã hóa; mỗi lần xem hoặc tải đều ghi vào nhật ký truy cập.',
  'name.video': 'Phim: hình và tên người phát biểu, chương trình, biểu quyết',
  'name.audio': 'Chỉ có tiếng',
  'make.video': 'Dựng phim',
  'make.audio': 'Tạo tệp tiếng',
  making: 'Đang làm, được {percent}%. Đồng chí có thể đóng trang, máy chủ vẫn làm tiếp.',
  stopped: 'Đã dừng ở {percent}%.',
  stop: 'Dừng làm',
  resume: 'Làm tiếp',
  again: 'Làm lại',
  'play.video': 'Xem phim',
  'play.audio': 'Nghe tệp tiếng',
  download: 'Tải về ({size})',
  left_out: 'Thiếu {n} đoạn hình hoặc tiếng: máy chủ này không có, hoặc đoạn đó đã hỏng.',
  faulty_decoder:
    'Tệp này do phiên bản cũ dựng: tiếng của người có đường truyền yếu có thể bị rè, dù bản ghi vẫn tốt. Mời đồng chí bấm Làm lại.',
  hash: 'Mã SHA-256: {hash}',
  parentage: 'Tải phiếu nguồn gốc',
} as const;
