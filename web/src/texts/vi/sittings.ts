/** A session that was continued on another day. */
export const sittings = {
  sittings: 'Các lần họp của buổi họp',
  sitting: 'Lần họp {n}, {day}',
} as const;
