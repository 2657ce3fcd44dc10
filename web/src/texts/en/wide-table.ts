export const t = {
  swipe: 'Scroll sideways to see the whole table.',
};
