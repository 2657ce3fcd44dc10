/** The privacy notice, whose sentences come from the server, and the download of own data. */
import { texts } from '$lib/i18n';

export const privacy = {
  notice: 'Những gì được ghi lại',
  more: 'Dữ liệu khác được lưu',
  again: 'Xem lại và tải dữ liệu của mình ở trang Tài khoản.',
  title: 'Dữ liệu của tôi',
  shown: 'Bản này đã hiện cho đồng chí ngày {day}.',
  notShown: 'Chưa hiện trên máy của: {names}. Ai không dùng máy, mời đồng chí đọc cho nghe.',
  download: 'Tải dữ liệu của tôi',
  read: 'Ghi gì, ai xem, khi nào hủy',
  downloaded: 'Tệp được lưu vào mục Tải xuống của máy này. Mời đồng chí giữ kín.',
  correct: 'Xem hồ sơ, đề nghị sửa',
} as const;
export const t = texts(privacy);
