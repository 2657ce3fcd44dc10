export const secretRuling = {
  method: 'Secret ballots on devices',
  'method.true': 'Allowed',
  'method.false': 'Not allowed',
  lifted: 'Matters that the document allows online',
  'lifted.election': 'Elections',
  'lifted.personnel': 'Personnel: striking off, recognising progress; typing self-assessments',
  'lifted.classify_member': 'Classification of members',
  'lifted.discipline': 'Discipline',
  'lifted.congress': 'Cell congress',
  'lifted.help': 'Matters that are not ticked still may not be handled online.',
  both: 'If the upper committee records it as binding, the cell’s server receives it automatically. Otherwise it must be recorded on both servers.',
  limits: 'Before allowing it, the committee needs to know',
  promise:
    'The server does not receive anybody’s choice in readable form. Some things are not guaranteed:',
  'limit.page': 'A server operator who alters the voting page can read or change choices.',
  'limit.watched': 'Somebody standing nearby cannot be prevented from watching or coercing.',
  'limit.unanimous':
    'Who has voted is recorded. If all ballots are the same, the choices are revealed too.',
  'limit.operator':
    'If the two servers collude, or are run by the same person, choices may be revealed.',
  'limit.review': 'This method has not been reviewed by a cryptography expert.',
};
