export const t = {
  now: 'Without sound now: {names}.',
  earlier: 'Missed some of the sound in the last few minutes: {names}.',
  advice: 'Consider reading the motion again before the vote.',
};
