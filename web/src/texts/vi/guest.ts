/** Guests, as members and the chair see them. */
export const guest = {
  visit: 'Xin dự họp',
  asking: 'Đồng chí {name} ({committee}) xin dự họp.',
  in: 'Đồng chí {name} ({committee}) đang dự họp.',
} as const;
