export const bodyPicker = {
  find: 'Search bodies',
  choose: 'Choose a body',
  none: 'No such body.',
};
