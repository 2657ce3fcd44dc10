export const privateLink = {
  to: 'Send it privately to {name}, {phone}. Never send it to a group.',
  'to.no_phone': 'Give it privately to {name}, whose sign-in number is {phone}.',
  copied: 'The invitation is copied. Please paste it into Zalo.',
  copy: 'Copy invitation',
  zalo: 'Open Zalo',
};
