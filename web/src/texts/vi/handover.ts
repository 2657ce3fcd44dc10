/** Where a recording is on its way from the cell to the upper committee. */
export const handover = {
  // The officer's dossier.
  title: 'Bản ghi ở máy này',
  whole: 'Đã có đủ: {size}.',
  destroyed: 'Bản ghi đã hủy theo quy định.',
  'destroyed.rest': 'Đã có {here}. Phần còn lại đã hủy theo quy định ở máy của chi bộ.',
  coming: 'Đang nhận: còn {n} tệp.',
  here: 'Đã có {here} trên {size}.',
  last: 'Lần gần nhất: {time}, {day}.',
  rest: 'Phần còn lại ở máy của chi bộ, khi xem sẽ lấy về.',
  none: 'Chưa có gì ở máy này; khi xem sẽ lấy từ máy của chi bộ.',
  ask: 'Lấy cả phần còn lại',
  export: 'Tải hồ sơ để kiểm tra độc lập',
  'elsewhere.count': 'Chưa xem được hết hình của {n} đồng chí: máy của chi bộ chưa trả lời.',
  elsewhere:
    'Lúc này chưa xem được hết hình của: {names}. Hình ấy chưa chuyển lên đây và máy của chi bộ chưa trả lời.',

  // The cell's own page.
  'cell.title': 'Chuyển bản ghi lên cấp trên',
  'cell.done': 'Cấp trên đã nhận phần cần giữ, {time}, {day}.',
  'cell.left': 'Còn {n} tệp, {size}.',
  'cell.waits': 'Bản ghi sẽ tự chuyển sau khi cấp trên nhận báo cáo, lúc không có buổi họp nào.',

  // The administrator's.
  waiting: 'Còn {n} bản ghi chưa chuyển lên xong.',
} as const;
