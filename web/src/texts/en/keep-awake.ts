export const keepAwakeTexts = {
  title: 'The screen may lock itself.',
  hold: 'Keep awake',
  advice:
    'So as not to miss the roll call or a vote, please turn off Auto-Lock in your device’s settings.',
  dismiss: 'Understood',
};
