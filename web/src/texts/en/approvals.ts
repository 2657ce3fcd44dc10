export const approvals = {
  title: 'Actions that need two people',
  asked: 'Requested by {by} at {time}, {day}.',
  forSelf:
    'The requester wants this permission for themselves. Approve only if a decision has assigned it: it may open the dossiers of earlier sessions.',
  forOther:
    'This permission may open the dossiers of earlier sessions. Approve only if a decision has assigned it, and the assigned person is the one using that account.',
  forReset:
    'Meet or call the account’s owner first. Approve only if they asked for the reset themselves: whoever receives the new link can enter the account.',
  fromList: 'Approve only if you know that this is right. If unsure, ask the person directly.',
  consent: 'Approve only if the person really takes part in that cell.',
  confirm:
    'The password or code card was issued elsewhere. Ask the member directly: can they sign in themselves? If not, go to the member list and press “Help back in”.',
  approve: 'Approve',
  refuse: 'Refuse',
  approved: 'You have approved.',
  refused: 'You have refused.',
  waitsFor: 'Waiting for one of: {names}.',
  none: 'No more requests are waiting.',
  home: 'Back to home',
  waits: 'Not in effect yet: a second person must approve.',
  waitsWhy: 'Those who can approve have been notified.',
  who: 'View request',
};
