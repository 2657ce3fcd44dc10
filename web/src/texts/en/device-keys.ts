export const deviceKeys = {
  title: 'Devices I vote on',
  why: 'You check in and vote from these devices. If you see an unknown device or have lost one, please press “Stop using”. What was sent before stays valid.',
  unnamed: 'Unnamed device',
  here: 'this device',
  key: 'Fingerprint {key}, in use since {time}',
  revoke: 'Stop using',
  revoked: 'Use stopped at {time}',
};
