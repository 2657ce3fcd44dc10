export const t = {
  title: 'Document numbers',
  lead: 'If the cell has issued documents on paper, enter the last number of each kind, in the series that starts in {year}.',
  next: 'Next: {number}',
  unfit: 'Enter only a number, such as 23; enter 0 if there is none yet.',
  save: 'Save',
  saved: 'Document numbers saved.',
};
