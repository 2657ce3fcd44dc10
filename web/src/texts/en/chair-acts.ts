export const acts = {
  open: {
    button: 'Open session',
    head: 'Open the session',
    line: 'From now on everything goes in the log.',
  },
  name_secretary: {
    button: 'Name session secretary',
    head: 'Name the session secretary',
    line: 'Choose a member to take the minutes.',
  },
  start_roll_call: {
    button: 'Start roll call',
    head: 'Roll call',
    line: 'Online members press “Present” on their devices; the session secretary enters those in the room.',
  },
  cast_ballot: {
    button: 'Vote',
    head: 'Please vote',
    line: '{rule}',
  },
  change_ballot: {
    button: 'Change vote',
    head: 'You have voted',
    line: 'You may change your vote until the chair closes the vote.',
  },
  check_in: {
    button: 'I am present',
    head: 'Roll call',
    line: 'Press once to check in.',
  },
  check_in_online: {
    button: 'I am present online',
    head: 'Roll call',
    line: 'Where do you attend?',
  },
  check_in_to_room: { button: 'I am in the room', head: 'Roll call', line: 'Where do you attend?' },
  own_check_in: {
    button: 'I am present',
    head: 'Roll call',
    line: 'You have not checked in yet.',
  },
  finish_roll_call: {
    button: 'Finish roll call',
    head: 'Finish the roll call',
    line: 'Of all members, with or without a vote: {present} present, {absent} absent. {unexcused_line} Latecomers are still logged.',
  },
  approve_agenda: {
    button: 'Approve agenda',
    head: 'Approve the {items}-item agenda',
    line: 'Ask the meeting; press if nobody disagrees.',
  },
  start_item: {
    button: 'Start item {number}',
    head: 'Item {number}. {title}',
    line: 'Planned: {minutes} min.',
  },
  next_item: {
    button: 'Go to item {number}',
    head: 'Item {number}. {title}',
    line: '',
  },
  conclude_item: {
    button: 'Conclude item {number}',
    head: 'Conclude item {number}',
    line: 'Enter the conclusion in the minutes and end this item.',
  },
  finish_item: {
    button: 'Finish item {number}',
    head: 'Finish item {number}',
    line: 'You can return to it if needed.',
  },
  postpone_item: {
    button: 'Postpone item {number}',
    head: 'Postpone item {number}',
    line: 'This item moves down, with a reason.',
  },
  admit_guest: {
    button: 'Admit guest',
    head: 'Guest {name} is waiting to attend item {number}',
    line: '{organisation}',
  },
  give_floor: {
    button: 'Call on {given}',
    head: 'It is {name}’s turn',
    line: 'The clock starts timing the speech.',
  },
  give_guest_floor: {
    button: 'Call on {given}',
    head: '{guest}, a guest, is waiting to speak',
    line: 'The clock starts timing the speech.',
  },
  end_floor: {
    button: 'End turn',
    head: 'End the turn to speak',
    line: 'Their device mutes automatically.',
  },
  state_resolution: {
    button: 'State resolution and vote',
    head: 'Item {number} has no draft resolution',
    line: 'Write what the meeting resolves, or wait for the session secretary to write one.',
  },
  propose_motion: {
    button: 'Propose motion',
    head: 'Propose a motion for item {number}',
    line: 'Write exactly what will be put to the vote.',
  },
  propose_matter: {
    button: 'Election or member matter',
    head: 'State the matter and whom it concerns',
    line: 'Election, classification, discipline, or a switch to a secret ballot.',
  },
  propose_board: {
    button: 'Elect counting board',
    head: 'Elect a counting board before voting',
    line: 'At least two members, preferably three, each with their own device.',
  },
  propose_nominate: {
    button: 'Stand or nominate more',
    head: 'Stand or nominate more',
    line: 'The meeting votes on each person.',
  },
  propose_withdraw: {
    button: 'Withdraw a name',
    head: 'Withdraw a name',
    line: 'The meeting votes on each person.',
  },
  propose_second_round: {
    button: 'Ask about another round',
    head: 'Part of the result is still open',
    line: 'The meeting decides whether to hold another round.',
  },
  propose_secretary: {
    button: 'Elect cell secretary',
    head: 'The congress has not elected a cell secretary yet',
    line: 'Elect from the committee members just elected. Then elect a deputy, if needed.',
  },
  open_paper: {
    button: 'Hand out slips',
    head: 'Start the secret ballot on item {number}',
    line: 'The counting board hands out paper slips in the meeting room. After that the list cannot change.',
  },
  repeat_paper: {
    button: 'Hand out slips again',
    head: 'Repeat the secret ballot on item {number}',
    line: 'The earlier slips are void. The counting board hands out new ones.',
  },
  close_paper: {
    button: 'All slips collected',
    head: 'Collect the slips',
    line: 'When all slips are in the box, the counting board counts them and enters the figures on their devices.',
  },
  announce_paper: {
    button: 'Announce result',
    head: 'Announce the result of the count',
    line: 'The counting board reads the tally sheet. Announce if nobody objects.',
  },
  paper_instead: {
    button: 'Use paper slips',
    head: 'Secret ballot on paper',
    line: 'Only members in the meeting room get a slip; nobody votes on a device. After that the list cannot change.',
  },
  request_box: {
    button: 'Vote on devices',
    head: 'Choose how to hold the secret ballot',
    line: 'Everybody uses the same method. On devices, remote members can vote too.',
  },
  rekey_box: {
    button: 'Prepare ballot box again',
    head: 'Prepare the ballot box again',
    line: 'Use this when a member of the counting board changes device.',
  },
  open_box: {
    button: 'Start vote',
    head: 'Secret ballot on item {number}',
    line: 'Read the slip out to the meeting. Once voting starts it cannot be edited.',
  },
  repeat_box: {
    button: 'Repeat vote',
    head: 'Repeat the secret ballot on item {number}',
    line: 'The earlier ballots are void. Everybody votes afresh.',
  },
  mark_slip: {
    button: 'Cast secret ballot',
    head: 'Please vote',
    line: 'Your video and audio pause while you mark your slip.',
  },
  change_slip: {
    button: 'Change my ballot',
    head: 'You have cast your secret ballot',
    line: 'A later ballot replaces the earlier one.',
  },
  close_box: {
    button: 'Close vote',
    head: 'Close the vote',
    line: '{not_voted_line}',
  },
  announce_box: {
    button: 'Announce result',
    head: 'Announce the result of the count',
    line: 'Ask whether any device reports a missing ballot. Announce if nobody objects.',
  },
  open_vote: {
    button: 'Start vote',
    head: 'Vote on item {number}',
    line: '{rule}',
  },
  put_draft: {
    button: 'Start vote',
    head: 'Vote on version {version}',
    line: 'The version that the meeting adopts is exactly the one signed. Needs {needed}/{base} in favour.',
  },
  put_group_draft: {
    button: 'Start vote',
    head: 'Vote on version {version}',
    line: 'This is the group’s opinion, not a resolution. Needs {needed}/{base} in favour.',
  },
  board_for_paper: {
    button: 'Elect paper counting board',
    head: 'Elect a counting board in the meeting room',
    line: 'Paper slips need at least two counters who are in the meeting room.',
  },
  board_for_devices: {
    button: 'Elect device counting board',
    head: 'Elect a counting board with their own devices',
    line: 'Voting on devices needs at least two counters, with one device each.',
  },
  board_lacks_devices: {
    button: 'Elect a new counting board',
    head: 'The counting board lacks two separate devices',
    line: 'Not yet joined on their own device: {names}. A device cannot be shared. Please wait, or elect again.',
  },
  secret_draft: {
    button: 'Propose secret ballot',
    head: 'Propose a secret ballot on version {version}',
    line: 'The meeting first votes openly on whether to use a secret ballot.',
  },
  settle_task: {
    button: 'Check the task',
    head: 'Is the task still right?',
    line: 'Confirm it before the vote: “{words}”',
  },
  edit_draft: {
    button: 'Keep editing',
    head: 'Edit the draft',
    line: 'Each save makes a new version.',
  },
  take_amendment: {
    button: 'Take in',
    head: '{name} proposes to {action} {place}',
    line: 'If opinions still differ, vote separately.',
  },
  set_aside_amendment: {
    button: 'Set aside',
    head: '{name}’s amendment to {place}',
    line: 'This amendment does not change the draft.',
  },
  put_amendment: {
    button: 'Vote separately',
    head: 'Vote on {name}’s amendment',
    line: 'The vote is only on {place}.',
  },
  timed_vote: {
    button: 'Start vote, set time',
    head: 'Vote on item {number}',
    line: 'Use this when the meeting needs more time than usual.',
  },
  mute_camera: {
    button: 'Turn off {name}’s video',
    head: 'Turn off {name}’s video',
    line: 'They can turn it back on at any time.',
  },
  mute_microphone: {
    button: 'Mute {name}',
    head: 'Mute {name}',
    line: 'They can unmute at any time.',
  },
  extend_vote: {
    button: 'Add 1 minute',
    head: 'Add 1 minute',
    line: 'Those who have not voted get more time.',
  },
  await_voters: {
    button: 'Add 1 minute',
    head: 'The {n} who cannot vote yet could change the result',
    line: 'Give them time, or void the vote and repeat it later. If you close now, the motion fails.',
  },
  close_vote: {
    button: 'Close vote',
    head: 'Close the vote',
    line: '{not_voted_line}',
  },
  close_and_announce: {
    button: 'Close and announce',
    head: 'Close the vote and announce the result',
    line: '{not_voted_line} Press if nobody objects.',
  },
  announce: {
    button: 'Announce result',
    head: 'Announce: {arithmetic}',
    line: 'Read out each name and vote. Announce if nobody objects.',
  },
  announce_objected: {
    button: 'Announce result',
    head: 'Announce: {arithmetic}',
    line: 'Objections: {objections}. Check with whoever objected; if there is an error, void the vote and repeat it.',
  },
  void_vote: {
    button: 'Void vote',
    head: 'Void this vote',
    line: 'This result does not count; the log records the reason.',
  },
  repeat_vote: {
    button: 'Repeat vote',
    head: 'Repeat the voided vote',
    line: 'Everybody votes afresh.',
  },
  recess: {
    button: 'Recess',
    head: 'Recess',
    line: 'Nothing is discussed or voted on during a recess.',
  },
  allow_chat: {
    button: 'Allow chat',
    head: 'Allow chat',
    line: '',
  },
  forbid_chat: {
    button: 'Turn off chat',
    head: 'Turn off chat',
    line: '',
  },
  previous_item: {
    button: 'Back to previous item',
    head: 'Back to item {number}',
    line: '',
  },
  resume: {
    button: 'Resume',
    head: 'Resume the session',
    line: 'Go on exactly where you stopped.',
  },
  conclude: {
    button: 'Record conclusion',
    head: 'Conclude the session',
    line: 'The chair’s summary, tasks and conclusion.',
  },
  skip_conclusion: {
    button: 'Read minutes',
    head: 'The agenda is finished',
    line: 'The session secretary reads the minutes next. A conclusion is optional.',
  },
  note_dues: {
    button: 'Add dues to minutes',
    head: 'Read out in the session',
    line: '{text}',
  },
  review_task: {
    button: 'Review this task',
    head: 'Earlier tasks left: {count}',
    line: '{text}',
  },
  claim_score: {
    button: 'Score',
    head: 'Score the session',
    line: 'Once tasks are assigned, the meeting scores itself.',
  },
  claim_score_again: {
    button: 'Score again',
    head: 'The score has changed since it was given',
    line: 'The log has new figures. Please review, then record.',
  },
  agree_score: {
    button: 'Approve score of {total}',
    head: 'The meeting approves the score',
    line: 'Ask the meeting; press if nobody disagrees.',
  },
  read_minutes: {
    button: 'Read minutes',
    head: 'The session secretary reads the minutes',
    line: 'Everybody sees the same version on their devices.',
  },
  read_again: {
    button: 'Read minutes',
    head: 'The minutes must be read again',
    line: 'The minutes were just edited, or too few were present at the reading. The meeting still sees the version that was read.',
  },
  agree_minutes: {
    button: 'Meeting agrees to minutes',
    head: 'The meeting agrees to the minutes',
    line: 'The version just read is stored word for word.',
  },
  close: {
    button: 'Close session',
    head: 'Close the session',
    line: 'Seals the log, makes the minutes and sends the report to the upper committee.',
  },
  adjourn: {
    button: 'Adjourn to another day',
    head: 'Adjourn the session to another day',
    line: 'The session stops here; the log records the reason and the new date.',
  },
  abandon: {
    button: 'Abandon session',
    head: 'Abandon the session',
    line: 'The session ends without a formal close. Announced results stand.',
  },
  end_leaderless: {
    button: 'End session',
    head: 'End the session without a chair',
    line: 'No resolution is issued. Announced results stand.',
  },
  close_leaderless: {
    button: 'Close session',
    head: 'Close the session with no chair left',
    line: 'The agreed minutes and announced results stand.',
  },
  mark_absent: {
    button: 'Mark absent, excused',
    head: 'Mark absent, excused: {name}',
    line: 'The reason goes in the log and the minutes.',
  },
  mark_in_room: {
    button: 'Mark present in the room',
    head: 'Mark present in the room: {name}',
    line: 'They are in the meeting room.',
  },
  vouch: {
    button: 'Confirm',
    head: 'Confirm that you have seen and heard {name}',
    line: 'The chair and the session secretary both press; the minutes say so.',
  },
  admit_call: {
    button: 'Admit caller',
    head: 'Somebody is calling with {name}’s code',
    line: 'The caller will hear the session, but is not checked in yet.',
  },
  vouch_call: {
    button: 'Confirm the voice',
    head: 'Is the caller really {name}?',
    line: 'The chair and the session secretary both confirm; if left too long, the call ends automatically.',
  },
  end_call: {
    button: 'End call',
    head: 'End the call using {name}’s code',
    line: 'If the caller is a stranger, the cell secretary must issue a new code.',
  },
  resume_telephones: {
    button: 'Let callers listen again',
    head: 'Calls are on hold',
    line: 'Callers will hear the session again.',
  },
  remove: {
    button: 'Remove from room',
    head: 'Remove {name} from the room',
    line: 'They can return only when the chair readmits them.',
  },
  readmit: {
    button: 'Readmit',
    head: 'Readmit to the session',
    line: 'The minutes record both when they left and when they returned.',
  },
  reopen_item: {
    button: 'Back to item {number}',
    head: 'Back to item {number}',
    line: 'Announced results stand.',
  },
  add_item: {
    button: 'Add item',
    head: 'Add an item to the agenda',
    line: 'Ask the meeting first.',
  },
  note_standing: {
    button: 'Record a suspension',
    head: 'Record that a member may no longer attend',
    line: 'Suspended, charged, prosecuted or detained since the convening. From this entry on, they do not attend and are not counted.',
  },
  note_standing_wrong: {
    button: 'May attend again',
    head: 'Recorded by mistake: {name} may still attend',
    line: 'They join and check in again. The log and the minutes keep both entries.',
  },
  ask_chair: {
    button: 'Ask the chair',
    head: 'Ask if the chair still presides',
    line: 'Use this when the chair has left their device. If there is no answer, the cell secretary or deputy may take the chair.',
  },
  take_chair: {
    button: 'Take the chair',
    head: 'Take over as chair',
    line: 'The chair is no longer at their device. The log records you as chair from now on.',
  },
  hand_chair: {
    button: 'Hand over the chair',
    head: 'Hand over the chair',
    line: 'The chosen member chairs from now on.',
  },
};
