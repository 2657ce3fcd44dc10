export const privacy = {
  notice: 'What is recorded',
  more: 'Other data stored',
  again: 'Read this again and download your data on the Account page.',
  title: 'My data',
  shown: 'This version was shown to you on {day}.',
  notShown:
    'Not yet shown on the devices of: {names}. Please read it to anyone who uses no device.',
  download: 'Download my data',
  read: 'What is recorded, who sees it, when it is destroyed',
  downloaded: 'The file is saved in this device’s Downloads. Keep it private.',
  correct: 'View record, request a correction',
};
