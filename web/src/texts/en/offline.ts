export const offline = {
  title: 'Cannot connect yet',
  nothing:
    'No summons is saved on this device. The page will open by itself when you are back online.',
  saved: 'This copy was saved at {when}. The page will open by itself when you are back online.',
  retry: 'Try again',
  summons: 'Summons, {cell}',
  agenda: 'Agenda',
  papers: 'Attachments',
  withheld: 'Other attachments, readable only online: {count}.',
  missing: 'This part is not saved on the device. Open it again when you are online.',
  back: 'Back',
  connected: 'You are back online.',
  open: 'Open page',
  leaving: 'No longer using this device?',
  forgetLead:
    'The device will delete all saved copies and turn off notifications. Saving again needs a connection.',
  forget: 'Delete saved copies',
};
