export const sittings = {
  sittings: 'Sittings of the session',
  sitting: 'Sitting {n}, {day}',
};
