/** What the real server's code answers in each scene. `npm run scenes` writes the file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { components } from '../src/lib/api/schema.ts';
import type {
  CellBoard,
  EventHeader,
  GuestScreen,
  SessionView,
  Verdict,
} from '../src/lib/api/types.ts';

interface PublicKey {
  key_id: string;
  spki: string;
}

/** By a session's id. Any other session gets the usual one. */
type BySession<T> = Record<string, T> & { usual: T };

interface Scenes {
  views: Record<string, SessionView>;
  /** Of the scenes whose log a page can verify. */
  logs: Record<string, EventHeader[]>;
  guest: GuestScreen;
  verdicts: BySession<Verdict>;
  charts: BySession<components['schemas']['AttendanceChart']>;
  board: CellBoard;
  seal: PublicKey;
  witness: PublicKey;
}

const FILE = join(import.meta.dirname, '../../build/scenes.json');

export const scenes = JSON.parse(readFileSync(FILE, 'utf8')) as Scenes;

/** Returns a copy, which the caller may change. */
export function viewOf(scene: string): SessionView {
  const view = scenes.views[scene];
  if (!view) throw new Error(`tests/scenes/catalogue.py has no scene ${scene}`);
  return JSON.parse(JSON.stringify(view)) as SessionView;
}
