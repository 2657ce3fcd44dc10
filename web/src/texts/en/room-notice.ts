export const roomNotice = {
  details: 'Show full message',
  slowTitle: 'The page is loading slowly.',
  slowWhy: 'The rest will appear once loaded.',
  loadingSound: 'Loading what sound needs: {percent}%',
  troubleTitle: 'The system cannot write the log',
  recordingStoppedTitle: 'Recording has stopped.',
  recordingStoppedWhy:
    'The meeting can vote and announce results again only when recording resumes.',
  quorumTitle: '{count} more needed for a quorum.',
  quorumWhy: 'Official members who must be present: {needed}.',
  refusedLate: 'What you sent was not recorded.',
  dismiss: 'Understood',
  voided: 'Vote voided: {reason}',
};
