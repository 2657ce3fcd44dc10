export const assessment = {
  title: 'What the upper committee will see',
  there:
    'This comes from the upper committee’s server. Only the upper committee sees members’ confirmations.',
  here: 'This is the cell’s server’s own check. The upper committee also compares with its own register and documents.',
  explain: 'Add an explanation',
  'explain.about':
    'The officer who follows the cell will read this with the dossier. The minutes and report stay unchanged.',
  by: 'Explained by {by} at {time}, {day}',
};
