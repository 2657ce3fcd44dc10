/** A draft resolution as people read it, with its changes. */
import { texts } from '$lib/i18n';

const draftText = {
  deleted: '(bỏ:',
  deletedEnd: ', hết phần bỏ)',
  inserted: '(thêm:',
  insertedEnd: ', hết phần thêm)',
  tasks: 'Phân công thực hiện',
  taskPlace: 'Việc {number}',
  taskHere: 'Phân công:',
  taskOf: 'Phân công ở {place}:',
  taskUnsettled: 'Chờ chủ trì xem lại việc giao này.',
  taskPerson: 'Đồng chí {name}.',
  taskDue: 'Hạn {day}.',
  table: 'Bảng',
  unread: 'Chỗ này còn thiếu so với bản gốc.',
  moved: 'Đã đổi vị trí.',
  struck: 'Đã bỏ',
  version: 'Bản số {version}',
  unchanged: 'Không sửa gì so với bản số {since}.',
  first: 'Dự thảo chưa sửa lần nào.',
  pointStruck: 'Không đủ số tán thành thì điểm này bị bỏ.',
  readAll: 'Đọc toàn văn bản số {version}',
  checked: 'Máy này đã so: phiếu ký đúng bản có mã (SHA-256) {hash}',
  toBallot: 'Về phiếu biểu quyết',
} as const;

export const t = texts(draftText);

export const forRecord = texts({
  placeholder: '[chưa đọc được ',
});
