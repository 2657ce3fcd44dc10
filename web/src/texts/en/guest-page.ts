export const guestPage = {
  title: 'Attend as a guest',
  'stage.unknown':
    'This link is not valid yet, or no longer valid. If you have just asked to attend, please wait a few minutes; if it takes long, call the cell’s secretary.',
  'stage.expired':
    'The link has expired, the session was rescheduled or the invitation was withdrawn. Please call the cell’s secretary.',
  'stage.elsewhere':
    'This link is in use in another browser. Please press “Leave session” there, or call the cell’s secretary.',
  'stage.early': 'The session has not opened yet. It is set for {time}, {day}.',
  'stage.asking': 'Waiting for the chair to admit you. The meeting cannot hear or see you.',
  'stage.out': 'You are outside the session. The meeting cannot hear or see you.',
  'stage.ended': 'The session has ended.',
  'closed.private':
    'The meeting is in a part that is closed to you, or in recess, and cannot hear or see you. Please wait for your part.',
  'closed.over':
    'The part that you were invited to has ended. Thank you. If the chair plans to return to it, keep this page open.',
  askedEarly:
    'You are ready. Please keep this page open: when the session opens, this device asks to join automatically.',
  disconnected: 'This device has disconnected. Please press “Ask to join” to return.',
  ownSilenceWhy: 'Please unmute, speak closer to the device, or reload the page and rejoin.',
  recorded: 'Your name, audio and video are stored in the dossier sent to the upper committee.',
  waitResume: 'Waiting for the chair to resume.',
  listens: 'Everybody sees your name. You listen and watch; this device sends no audio or video.',
  enter: 'Ask to join',
  enterUnseen: 'Ask to join, video off',
  role: 'Guest',
  reconnecting: 'Connection lost. This device is reconnecting.',
  handRaised: 'Please wait for the chair to call on you.',
  somebody: 'a participant',
  leave: 'Leave session',
};
