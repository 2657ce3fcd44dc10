export const idleLock = {
  title: 'Page locked for inactivity',
  unlock: 'Unlock',
  signOut: 'Sign out',
  asMember: 'Back to the cell’s page',
  noFactor:
    'You have no sign-in code to unlock with yet. Please sign in again, then return to this page.',
  signIn: 'Sign in in a new window',
};
