export const errors = {
  network:
    'Could not connect. What you entered is still here; please check your connection and try again.',
  slow: 'The network or the system is slow. Please wait a moment and try again.',
  server:
    'The system had an error, and it is unclear whether your last action was recorded. Please reopen the page to see, then try again.',
  own: 'This page had an error. What was sent is kept; please reopen the page.',
  storage:
    'The browser cannot store anything on this device, so this could not be done. Please leave private browsing, or delete some files to free space, then try again.',
  answerUnsigned:
    'Whether your last action was recorded could not be confirmed. Please call the chair now.',
  historyChanged:
    'The session log does not match the copy on this device, so the device has sent nothing more. Please call the chair now.',
};
