export const operator = {
  runBy: 'The operator',
  runOnly: 'runs this site.',
  runAt: 'runs this site; the server’s location is {place}.',
  callHelp: 'Call the helper: {phone}',
  cannotGetIn: 'I cannot get in',
};
