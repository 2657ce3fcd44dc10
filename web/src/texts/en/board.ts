export const board = {
  notLoaded:
    'The secret ballot has not finished loading. Please check your connection and try again.',
  key: 'This device cannot verify the ballot box. Please ask the chair to repeat the vote.',
  log: 'The ballot box’s details do not match the session log. Please tell the chair.',
  ballots:
    'The ballots in the box do not match those sent, so this device will not open it. Please tell the chair.',
  few: 'There are too few ballots to keep them secret, so this device will not open the box. Please ask the chair to repeat the vote.',
  twice:
    'This device has opened the box with different ballots and will not open it again. Please tell the chair.',
  board: 'Counting board',
  preparing: 'This device is preparing the ballot box.',
  stay: 'You are on the counting board; please stay on this page.',
  elsewhere: 'This device cannot open the ballot box.',
  useOther: 'Please use the device you joined on earlier, or tell the chair.',
  holdsPart: 'The counting board still needs this device to open the ballot box.',
  holdsPartWhy: 'Please do not sign out yet, so that the cell need not vote again.',
  notReady: 'This device is not ready for the count.',
  due: 'The ballot box is waiting for the counting board to open it.',
  show: 'Count votes',
  objections: 'Concerns to clear up before opening the box:',
  checking: 'Checking the ballots…',
  voted: 'Members who voted: {count}',
  notVoted: 'Members without a ballot: {count}',
  compare: 'If the list is right, please open the box.',
  open: 'Open ballot box',
  opening: 'Opening the ballot box…',
  retry: 'Try again',
};
