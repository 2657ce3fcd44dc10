export const opinions = {
  title: 'Ask or comment',
  write: 'Question or opinion for the secretary',
  who: 'Only the secretary and deputy can read it, with your name. Deleted one year after the answer.',
  send: 'Send to secretary',
  done: 'Sent. The answer will appear on this page.',
  own: 'Sent by you',
  doubted: 'Perhaps not sent by you',
  'doubted.why': 'The sending device is now revoked or awaits a check. The officer is told so too.',
  sent: 'Sent on {day}',
  waits: 'Awaiting an answer',
  answered: '{name} answered on {day}',
  above: 'Send straight to the upper committee',
  'above.how':
    'You write on the upper committee’s own page; the cell does not know that you sent it.',
  'leader.title': 'Members’ opinions',
  'leader.who':
    'Only the sender, secretary and deputy can read it. Deleted one year after the answer.',
  'leader.none': 'No opinions await an answer.',
  'leader.earlier': 'Answered',
  answer: 'Answer',
  'answer.text': 'Answer',
  'answer.hint': 'Cannot be edited once sent.',
  'answer.send': 'Send answer',
  'answer.done': 'Answer sent.',
  close: 'Close',
  'committee.title': 'Questions and opinions for the upper committee',
  'committee.write': 'Question or opinion',
  'committee.who':
    'Officers who follow the cell can read it, with your name. The system does not tell the cell. Deleted one year after the answer.',
  'committee.send': 'Send to upper committee',
  'committee.device': 'Anyone who uses this device can open this page.',
  'committee.link': 'Anyone with this link can open this page.',
  'committee.which': 'You are',
  stranger:
    'This device is not enrolled with the upper committee: see an officer to get an enrolment code.',
  expired: 'This link is wrong or has expired. Ask for a new one.',
  contact: 'Phone number or e-mail',
  'contact.title': 'Have you given an officer your phone number or e-mail?',
  'contact.send': 'Get a link',
  'contact.done':
    'If an officer has recorded this number or address, you will receive a link. It can be sent only a few times a day.',
  'officer.who':
    'Only officers who follow the cell can read it; each opening is recorded in the access log. Do not pass the sender’s name to the cell.',
  'officer.task': 'A member’s opinion, sent on {day}',
  'officer.open': 'Read',
  'way.device': 'Sent from an enrolled device.',
  'way.doubted_device':
    'Perhaps not sent by this member: the device is now revoked or awaits a check.',
  'way.verified_contact':
    'Sent through a link to the phone number or e-mail that an officer recorded.',
};
