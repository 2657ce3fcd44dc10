export const keyChange = {
  title: 'The upper committee changed its fingerprint on {date} (confirmed by {by}).',
  changed: 'The upper committee has changed its fingerprint.',
  moved: 'This session reports to {name}, whose fingerprint is new to this device.',
  later:
    'Take part and vote as usual. After the session, the session secretary helps you compare the new fingerprint.',
  why: 'Please call the upper committee on a number you already know, listen to the new fingerprint and compare each group:',
  otherwise:
    'If even one group differs, do not confirm; please tell the upper committee and the chair at once.',
  confirm: 'Compared, they match',
};
