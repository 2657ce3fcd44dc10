export const telephoneCode = {
  title: 'Attend by telephone',
  dial: 'Call {number}, key in the code, then press #.',
  dialUnknown: 'Call your organisation’s exchange, key in the code, then press #.',
  code: 'Code: {code}',
  get: 'Get code',
  replace: 'Get new code',
  replaces: 'With a new code, the old one stops working and any call using it is cut off.',
  member: 'Issue a code to',
  choose: 'Choose a member',
  issue: 'Issue code',
  once: 'The code is shown only once and is only for this session. Write it down and keep it secret.',
  tell: 'Give this code to {name} privately. The old code, if any, no longer works. The first time, please read them “What is recorded, who sees it, when it is destroyed” on the Account page.',
};
