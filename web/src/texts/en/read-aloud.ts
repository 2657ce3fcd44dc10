export const t = {
  listen: 'Read aloud',
  resume: 'Resume',
  pause: 'Pause',
  waiting: 'Preparing…',
  unplayable: 'The device could not play the audio. Press again.',
};
