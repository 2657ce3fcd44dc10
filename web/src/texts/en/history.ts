export const history = {
  differs: 'The session log does not match the copy on this device.',
  unsure: 'This device could not verify that this is the cell’s system.',
  unsureAbove: 'This device could not verify that this is the upper committee.',
  changed: 'The session log does not match the copy on this device, from entry {line}.',
  key: 'The system is signing with a different key from the one this device remembered at sign-in.',
  signature: 'The system’s signature on the session log is invalid at entry {line}.',
  answer:
    'The system says that it recorded this, but its answer has no valid signature or is not in the log (entry {line}).',
  witness: 'The upper committee’s countersignature on the session log is invalid at entry {line}.',
  why: 'This device has sent nothing more. Please call the chair now.',
  whyDesk:
    'Please stop all voting and call the upper committee now. This device keeps its stored copy and has sent nothing more.',
};
