export const catchUp = {
  noVote: 'The session voted on nothing.',
  whole: 'Read the whole resolution',
  conclusion: 'The chair’s conclusion',
  task: 'Your task, due {day}',
  minutes: 'Read the minutes',
  read: 'I have read it',
  readWhy: 'The secretary will see that you have read it. It is neither attendance nor agreement.',
  absentees: 'Absent members and the results',
};
