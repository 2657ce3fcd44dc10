export const firstSteps = {
  title: 'Next step',
  done: 'Done',
  'way.cell':
    'Call the administrator of the committee’s server. They create a pairing code and read out the address and code; please enter these under “Pair with another server”. Then read your fingerprints to each other.',
  'way.committee':
    'Press “Create pairing code”, then read the address {address} and the code to the administrator of the cell’s server. When they have paired, reopen this page and read your fingerprints to each other.',
  invite: 'Invite the members to sign in',
  'invite.help': '{n} of {of} {of|member|members} {n|is|are} in.',
  'invite.do': 'Invite members',
  'invite.show': 'Who can get in?',
  reasons: 'Enter why members cannot meet in one place',
  'reasons.help': '{away} entered, {needed} needed to meet online.',
  'reasons.do': 'Enter reasons',
  'reasons.save': 'Save',
  'reasons.cancel': 'Cancel',
  permit: 'The committee authorises meeting online',
  'permit.awaited': 'The officer has yet to send it. It will enter the cell’s records by itself.',
  'permit.paper': 'I have it on paper',
  'permit.unpaired': 'This server is not paired with a committee, so please record it yourself.',
  'permit.do': 'Record document',
  enrol: 'Members enrol their devices with the committee',
  'enrol.help':
    'Ask the officer to meet the whole cell once. Members who have not enrolled can attend, but their confirmations do not count as independent.',
  'enrol.count': '{n} of {of} enrolled.',
};
