export const ending = {
  title: 'The session is about to end',
  why: 'Nobody has done anything for a while. Unless somebody answers, the system ends the session at {time}.',
  answer: 'We are still meeting',
};
