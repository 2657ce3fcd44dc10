/** Failures that this page sees by itself; refusals of the server come as its own sentences. */
export const errors = {
  network:
    'Chưa kết nối được. Những gì đồng chí đã nhập vẫn còn; mời đồng chí kiểm tra mạng rồi thử lại.',
  slow: 'Mạng hoặc hệ thống đang chậm. Mời đồng chí chờ một lát rồi thử lại.',
  server:
    'Hệ thống gặp lỗi, chưa rõ việc vừa làm đã được ghi chưa. Mời đồng chí mở lại trang để xem, rồi thử lại.',
  own: 'Trang này gặp lỗi. Những gì đã gửi vẫn được giữ; mời đồng chí mở lại trang.',
  storage:
    'Trình duyệt không giữ được gì trên máy này, nên chưa làm được. Mời đồng chí thoát chế độ ẩn danh, hoặc xóa bớt tệp cho máy có chỗ, rồi thử lại.',
  answerUnsigned:
    'Chưa xác nhận được việc vừa làm đã được ghi hay chưa. Mời đồng chí gọi ngay chủ trì.',
  historyChanged:
    'Nhật ký buổi họp không khớp với bản lưu trên máy này, nên máy chưa gửi gì thêm. Mời đồng chí gọi ngay chủ trì.',
} as const;
