export const signInHistory = {
  title: 'Recent sign-ins',
  advice: 'If any of these was not you, change your password and tell the administrator.',
  'outcome.signed_in': 'Signed in',
  'outcome.called': 'Phoned in to a session',
  'outcome.unfinished': 'Sign-in not completed',
  'outcome.wrong_password': 'Wrong password',
  'outcome.wrong_factor': 'Authentication failed',
  'outcome.locked': 'Temporarily blocked after repeated failures',
  times: '({n}×)',
  address: 'Network address {address}',
  more: 'Show more',
};
