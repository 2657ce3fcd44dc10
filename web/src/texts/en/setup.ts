export const setup = {
  codes: 'Keep the recovery codes',
  'codes.help': 'They let you in when you lose or change your device.',
  'codes.do': 'Get codes',
  list: 'Import the list',
  'list.help': 'One spreadsheet with the cell, its members and their offices.',
  'pair.cell': 'Pair with the committee',
  'pair.cell.help':
    'Call the administrator of the committee’s server for its address and a pairing code.',
  'pair.committee': 'Pair with a cell',
  'pair.committee.help':
    'Read the address {address} and a pairing code to the administrator of the cell’s server.',
  'pair.awaited':
    '{name} has not answered yet. This step is ticked a few minutes after its administrator has confirmed the fingerprint below.',
  'pair.no_name': 'Enter the committee’s name first',
  'name.cell': 'Enter the upper committee’s name',
  'name.cell.help': 'It heads the minutes. The server takes it from the committee once paired.',
  'name.do': 'Enter name',
  'name.committee': 'Enter the committee’s name',
  'name.committee.help':
    'Documents print it. On the server, run sudo chibo setup --name NAME and restart chibo.',
  leaders: 'Invite the secretary and deputy',
  'leaders.help': 'The secretary invites the other members. Done when they have signed in.',
  'leaders.early':
    'Waiting for the committee’s officer to confirm the rules. Whoever signs in before that must choose a password.',
  'leaders.no_list': 'Import the list first',
  'leaders.none': 'The list names no secretary.',
  'leaders.none.do': 'Record roles',
  'leaders.all': 'Invite all',
  'leaders.print': 'Print invitations',
  officer: 'Appoint an officer',
  'officer.help':
    'The officer confirms the rules, authorises online sessions and enrols members’ devices. Done when the officer has signed in.',
  'officer.do': 'Add officer',
  backup: 'Back up',
  'backup.help': 'Done when the server has made an encrypted backup on another disk.',
  administrator: 'Add a second administrator',
  'administrator.help': 'Work then continues when you are away. Done when they have signed in.',
  'administrator.do': 'Add person',
  invite: 'Invite {name}',
  'invite.again': 'Invite {name} again',
  'invite.again.help': 'Inviting again ends the earlier link.',
};
