export const firstSteps = {
  title: 'Next step',
  done: 'Done',
  'way.cell':
    'Call the administrator of the committee’s server. They create a pairing code and read out the address and code; please enter these under “Pair with another server”. Then read your fingerprints to each other.',
  'way.committee':
    'Press “Create pairing code”, then read the address {address} and the code to the administrator of the cell’s server. When they have paired, reopen this page and read your fingerprints to each other.',
  permit: 'Record the upper committee’s authorisation to meet online',
  'permit.do': 'Record document',
  reasons: 'Enter the reasons of members who cannot meet in one place',
  'reasons.help':
    '{away} entered, {needed} needed to meet online. Press “Edit” beside a name, then choose “Why they cannot meet in one place”.',
  cards: 'Invite members to sign in, issue code cards',
  'cards.help':
    'Members remaining: {n}. Press “Edit” beside a name, then “Invite to first sign-in”; for anybody not used to unlocking by phone, “Issue code card”.',
  'cards.do': 'Open list',
  summons: 'Draft and convene the first session',
  'summons.do': 'Draft a session',
  'summons.go_on': 'Continue drafting',
};
