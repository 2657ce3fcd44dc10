export const t = {
  now: 'Their device gets no sound now: {names}.',
  earlier: 'Their device missed some sound in the last few minutes: {names}.',
  advice: 'Consider reading the motion again before the vote.',
};
