export const film = {
  title: 'The whole session in one file',
  help: 'The MP4 file plays on phones and computers. A downloaded file is no longer encrypted; each viewing or download goes in the access log.',
  'name.video': 'Film: speakers’ video and names, agenda, votes',
  'name.audio': 'Audio only',
  'make.video': 'Make film',
  'make.audio': 'Make audio file',
  making: 'In progress, {percent}% done. You may close the page; the server carries on.',
  stopped: 'Stopped at {percent}%.',
  stop: 'Stop',
  resume: 'Resume',
  again: 'Make again',
  'play.video': 'Watch film',
  'play.audio': 'Play audio file',
  download: 'Download ({size})',
  left_out:
    'Video or audio segments missing: {n}. This server does not have them, or they are damaged.',
  faulty_decoder:
    'An earlier release made this file: speakers on a poor line may be garbled in it, although the recording is good. Press Make again.',
  hash: 'SHA-256 hash: {hash}',
  parentage: 'Download provenance sheet',
};
