export const retention = {
  title: 'Recording retention',
  'state.kept': 'Stored',
  'state.held': 'On hold, may not be destroyed',
  'state.due': 'Retention period over',
  'state.asked': 'Destruction awaits a second person’s approval',
  'state.approved': 'Approved, awaiting destruction',
  'state.destroyed': 'Destroyed under the rules',
  'act.hold': 'Hold, prevent destruction',
  'act.release': 'Lift hold',
  'act.ask': 'Request recording’s destruction',
  'act.approve': 'Approve recording’s destruction',
  'act.withdraw': 'Stop destruction',
  'about.hold':
    'Use this for an inspection, complaint or case. Even after the retention period, nobody can destroy it until the hold is lifted. If the upper committee puts it on hold, the cell cannot destroy it either.',
  'about.release': 'The recording returns to its normal retention period.',
  'about.ask':
    'Nothing is deleted until a second person approves: somebody who shares the responsibility, or the administrator.',
  'about.approve':
    'The video, audio and whatever was made from the recording on this server will be deleted and cannot be recovered. The minutes, resolutions and session log remain.',
  'about.withdraw': 'The recording stays stored. Destroying it needs a new request and approval.',
  reason: 'Reason, or supporting document',
  back: 'Back',
  certificate: 'Download dossier with certificate of destruction',
  none: 'No recording is past its retention period, awaiting destruction or on hold.',
  who: 'The secretary, deputy or the cell’s officer requests destruction on the recording’s page. The administrator can be the second person, who approves.',
};

export const disposal = {
  'act.ask': 'Request destruction',
  'act.approve': 'Approve destruction',
  'about.release': 'This part returns to its normal retention period.',
  'about.approve':
    'This part’s files on this server will be deleted and cannot be recovered. The log, minutes, report, resolutions and decisions remain.',
  'about.withdraw': 'This part stays stored. Destroying it needs a new request and approval.',
};

export const ballots = {
  'state.due': 'Stored; destroyed only if two people agree',
  'state.destroyed': 'Destroyed',
  'about.approve':
    'The ballots on this server will be deleted, and can be neither recovered nor added up again. The log keeps the result, and who voted.',
};
