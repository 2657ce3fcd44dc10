export const handover = {
  title: 'Recording on this server',
  whole: 'All here: {size}.',
  destroyed: 'The recording was destroyed under the rules.',
  'destroyed.rest': '{here} is here. The rest was destroyed under the rules on the cell’s server.',
  coming: 'Receiving; files left: {n}.',
  here: '{here} of {size} is here.',
  last: 'Most recent: {time}, {day}.',
  rest: 'The rest is on the cell’s server and is fetched when you watch.',
  none: 'Nothing is on this server yet; it is fetched from the cell’s server when you watch.',
  ask: 'Fetch the rest too',
  export: 'Download dossier to verify independently',
  'elsewhere.count':
    'Members whose video cannot yet be seen in full: {n}. The cell’s server has not answered.',
  elsewhere:
    'Video cannot be seen in full right now for: {names}. It has not been transferred here, and the cell’s server has not answered.',
  'cell.title': 'Transfer of the recording to the upper committee',
  'cell.done': 'The upper committee received the part it must keep, {time}, {day}.',
  'cell.left': 'Files left: {n}, {size}.',
  'cell.waits':
    'The recording transfers automatically after the upper committee receives the report, while no session is running.',
  waiting: 'Recordings not fully transferred yet: {n}.',
};
