export const dataMode = {
  title: 'Data saver',
  full: 'See everybody',
  speakerOnly: 'Speaker view',
  listenOnly: 'Listen only',
  asBefore: '{mode}, as last time',
  hourly: 'About {mb} MB/hour',
  votes: 'You can vote in every mode.',
  cameraOff: 'The last two turn off your video.',
  extra: 'Screen sharing or turning on your video uses more.',
  close: 'Close',
};
