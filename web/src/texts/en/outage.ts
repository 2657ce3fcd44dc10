export const outage = {
  guest: 'The meeting cannot hear you.',
  hall: 'The room is neither heard online nor recorded.',
  wait: 'Please stop and wait for the connection.',
  repeat: 'Reconnected.',
  repeatWhy: 'Please repeat what you said while disconnected.',
  dismiss: 'OK',
};
