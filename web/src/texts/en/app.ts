export const app = {
  newBuild: 'A new version is available. Please update when you finish what you are doing.',
  update: 'Update',
  cutOff: 'This device is offline.',
  readKept: 'Read saved copies',
  title: 'On this device',
  inApp: 'There you cannot install the app or get notifications. Please choose “{browser}”.',
  install: 'Home screen icon',
  installed: 'Installed.',
  installPress: 'Install app',
  installLead: 'Next time, just tap the icon.',
  installIos: 'Tap Share and choose “Add to Home Screen”. Open that icon and sign in again.',
  installMenu: 'Open the browser’s three-dot menu and choose “Add to Home screen”.',
  push: 'Notify me of sessions and news',
  pushLead:
    'Notifications carry no content. The browser’s maker relays them and knows when they are sent.',
  pushIsOn: 'On. Emails and text messages arrive as before.',
  pushOn: 'Turn on notifications',
  pushOff: 'Turn off notifications',
  pushNeedsInstall: 'Please install the app as above, then turn this on in the app.',
  pushUnsupported: 'This browser cannot receive notifications.',
  pushDenied:
    'This device has not allowed notifications. Please allow them in the browser’s settings, then press again.',
  pushFailed:
    'The browser could not turn on notifications. Please check your connection, then press again.',
  offline: 'Read offline',
  offlineLead:
    'Saves summonses and attachments until a week after the session, except attachments about people. Anybody who can unlock the device can read them, so save only on your own device.',
  offlineKept: 'Summonses saved: {summonses}; attachments: {papers}. Signing out deletes them all.',
  offlineEmpty: 'On. New summonses are saved when you open the app.',
  offlineSaving: 'Saving…',
  offlineOn: 'Save on this device',
  offlineOff: 'Delete saved copies',
  offlineFailed:
    'Could not save. Please check your connection and the device’s free space, then press again.',
  signedIn: 'You are signed in.',
  nextTimeUnlock: 'Next time, just unlock your device.',
};
