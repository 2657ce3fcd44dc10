export const t = {
  conflict: 'Not saved: somebody else has just edited the same part',
  keepMine: 'Save again to keep what you wrote.',
  takeTheirs: 'Use their version',
  merged: 'Somebody else’s recent edits were merged in',
  field: '{label}: {value}',
  empty: 'empty',
  changed: 'changed',
  removed: 'removed',
  added: 'newly added',
};
