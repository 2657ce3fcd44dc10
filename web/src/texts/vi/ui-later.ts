/** Words of shared parts that no first page shows. */
export const later = {
  nextStep: 'Bước tiếp theo',
  'line.good': 'Tốt',
  'line.fair': 'Vừa',
  'line.poor': 'Yếu',
  'line.none': 'Mất',
  picturePaused: 'Hình tạm dừng để giữ tiếng',
  'when.day': 'Ngày/tháng/năm, như 03/12/2026',
  'when.hour': 'Ngày/tháng/năm và giờ, như 03/12/2026 19:30',
  'when.no_day': 'Mời đồng chí viết ngày như 03/12/2026.',
  'when.no_hour': 'Mời đồng chí viết ngày và giờ như 03/12/2026 19:30.',
  demo: 'Người và việc đều hư cấu.',
  unsaved: 'Đồng chí chưa lưu',
  unsavedWhy: 'Nếu rời trang này, những gì vừa viết sẽ mất.',
  unsavedDrop: 'Bỏ, không lưu',
  unsavedStay: 'Ở lại để lưu',
} as const;
