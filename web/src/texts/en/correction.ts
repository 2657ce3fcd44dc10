export const correction = {
  returned: 'The upper committee returned the report',
  reason: 'Reason: {note}',
  explain:
    'The sealed minutes and report stay unchanged. The addendum is entered in the log, sealed as version {version} and sent again; it cannot be withdrawn.',
  label: 'Addendum',
  send: 'Seal and send version {version}',
  missing: 'Please write the addendum.',
  only: 'The chair or the session secretary writes the addendum.',
  accepted: 'The upper committee accepted the report at {time}, {day}.',
  version: 'Version {version}',
  made: 'Added by {by} at {time}, {day}',
  former: 'Returned versions',
  formerLine: 'Received at {time}, {day}, receipt {number}. Returned: {note}',
  difference: 'Differences from version {version}',
  open: 'Open {name} (unsigned)',
};
