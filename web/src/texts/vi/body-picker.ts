/** Choosing a body. */
export const bodyPicker = {
  find: 'Tìm cấp ủy',
  choose: 'Chọn cấp ủy',
  none: 'Không có cấp ủy nào như vậy.',
} as const;
