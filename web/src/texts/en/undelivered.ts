export const t = {
  title: 'Could not send to the upper committee yet',
  unpaired: 'The administrator must pair this server with the committee’s.',
};
