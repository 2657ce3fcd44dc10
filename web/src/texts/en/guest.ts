export const guest = {
  visit: 'Ask to attend',
  asking: '{name} ({committee}) asks to attend.',
  in: '{name} ({committee}) is attending.',
};
