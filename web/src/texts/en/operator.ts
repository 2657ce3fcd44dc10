export const operator = {
  forgot: 'Forgot your password?',
  callHelper: 'Call\u00a0{phone}',
  runBy: 'The operator',
  runOnly: 'runs this site.',
  runAt: 'runs this site; the server’s location is {place}.',
  callHelp: 'Call the helper: {phone}',
};
