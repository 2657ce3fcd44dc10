/** What is made of a session to be taken away and kept. */
import type { Films } from '../src/lib/api/types.ts';

export function films(): Films {
  const made = {
    percent: 100,
    why: '',
    left_out: 2,
    bytes: 181_000_000,
    sha256: '9f2c'.repeat(16),
  };
  return {
    films: [
      { ...made, kind: 'video', state: 'done' },
      { ...made, kind: 'audio', state: 'stopped', percent: 40 },
    ],
  };
}
