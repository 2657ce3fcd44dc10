export const inAppTexts = {
  title: 'This page is open inside {app}.',
  why: 'The camera usually does not work there. Tap the three dots in the corner and choose “{browser}”.',
  android: 'Open in Chrome',
  ios: 'Open in Safari',
  copy: 'Copy page address',
  copied: 'Copied. Please paste it into a browser.',
  byHand:
    'Could not copy. Please press and hold the address below to copy it, then paste it into a browser:',
};
