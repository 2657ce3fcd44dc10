/** The result of a vote, and the details of a ballot's receipt. */
import { texts } from '$lib/i18n';

export const result = {
  passed: 'Đã thông qua',
  rejected: 'Không thông qua',
  elected: 'Trúng cử: {names}',
  nobodyElected: 'Chưa có đồng chí nào trúng cử',
  classed: 'Kết quả xếp loại',
  title: 'Kết quả biểu quyết',
  notVoted: 'Không có phiếu',
  barred: '{n} đồng chí không được biểu quyết qua điện thoại.',
  hindered: '{n} đồng chí mất kết nối hoặc không kịp biểu quyết.',
  needed: 'Cần {needed}/{base} tán thành.',
  approved: '{n}/{base} tán thành, cần {needed}',
  mine: 'Đồng chí đã chọn: {choice}.',
  motionHash: 'Mã nội dung biểu quyết: {hash}',
  myLine: 'Phiếu của đồng chí ở dòng {seq} của nhật ký.',
  code: 'Mã phiếu: {code}',
  onDevice: 'Đã giữ trên máy này lúc {time}',
  inLog: 'Đã ghi vào nhật ký, dòng {seq}',
  inLogWait: 'Chờ hệ thống nhận và ghi vào nhật ký',
} as const;

export const t = texts(result);
