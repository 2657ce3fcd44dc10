// Prints what a visit downloads, compressed as the server sends it, and fails when it is more than the project allows.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

const DIST = join(dirname(fileURLToPath(import.meta.url)), '../dist');
const manifest = JSON.parse(readFileSync(join(DIST, '.vite/manifest.json'), 'utf8'));

function size(file) {
  const path = join(DIST, file);
  if (existsSync(`${path}.br`)) return readFileSync(`${path}.br`).length;
  const bytes = readFileSync(path);
  return file.endsWith('.woff2') ? bytes.length : gzipSync(bytes, { level: 9 }).length;
}

/** A page that several others import is listed under its chunk's name. */
const shared = (key) =>
  Object.values(manifest).find((chunk) => chunk.name === key.replace(/^.*\/|\.(svelte|ts)$/g, ''));

/** What the page loads by itself: the manifest does not list the script that sets the theme. */
const head = readFileSync(join(DIST, 'index.html'), 'utf8').match(/assets\/[\w-]+\.js/g);

/** Files of these sources and of all they import at once. */
function closure(sources, files = new Set(['index.html', ...head]), seen = new Set()) {
  for (const key of sources) {
    if (seen.has(key)) continue;
    seen.add(key);
    const chunk = manifest[key] ?? shared(key);
    if (!chunk) throw new Error(`no such chunk: ${key}`);
    for (const file of [chunk.file, ...(chunk.css ?? [])]) files.add(file);
    for (const asset of chunk.assets ?? []) if (asset.endsWith('.woff2')) files.add(asset);
    closure(chunk.imports ?? [], files, seen);
  }
  return files;
}

const page = (path) => `src/${path}.svelte`;
// The chunks that are named here are put together in chunks.js.
const signIn = ['start'];
const vote = [...signIn, 'room'];
const MEDIA = 'src/lib/media/room.svelte.ts';
const hearing = [...vote, 'entry', 'entrance', MEDIA];
const sheets = ['People', 'Documents', 'Chat', 'Result', 'Leave'];
const room = [
  ...vote,
  ...[
    'frame/Frame',
    'frame/Start',
    'features/home/Home',
    'features/meeting/sessions/SessionPage',
  ].map(page),
  'src/later-pages.ts',
  'entrance',
  'stage',
  ...sheets.map((name) => page(`features/meeting/room/${name}Sheet`)),
  'src/fonts/more.css',
];

const visits = [
  { name: 'sign in', sources: signIn },
  { name: 'sign in, roll call and vote', sources: vote, limit: 61.5 },
  { name: 'until hearing, on a slow line', sources: hearing, limit: 230, files: 16, fonts: false },
  { name: 'everything of a member before media', sources: room, limit: 203 },
  { name: 'the same with media', sources: [...room, MEDIA] },
];

// Each may import only earlier ones. Chunks that import each other can give a blank page.
const ORDER = ['start', 'room', 'entry', 'entrance', 'stage', 'livekit-client.esm'];
for (const [index, name] of ORDER.entries()) {
  const later = ORDER.slice(index + 1).find((other) => closure([name]).has(shared(other).file));
  if (later) throw new Error(`the chunk ${name} imports ${later}: name the module in chunks.js`);
}

let over = false;
for (const { name, sources, limit, files: mostFiles = Infinity, fonts = true } of visits) {
  const files = [...closure(sources)].filter((file) => fonts || !file.endsWith('.woff2'));
  const of = (end) =>
    files.filter((file) => file.endsWith(end)).reduce((sum, file) => sum + size(file), 0);
  const parts = { scripts: of('.js'), styles: of('.css'), fonts: of('.woff2'), page: of('.html') };
  const total = Object.values(parts).reduce((sum, bytes) => sum + bytes, 0);
  const kb = (bytes) => (bytes / 1024).toFixed(1).padStart(6);
  const detail = Object.entries(parts).map(([kind, bytes]) => `${kind} ${kb(bytes).trim()}`);
  const tooLarge = !!limit && total > limit * 1024;
  const tooMany = files.length > mostFiles;
  if (tooLarge || tooMany) over = true;
  const verdict = limit ? `, ${tooLarge ? 'OVER' : 'within'} ${limit}` : '';
  const count = `${files.length} files${tooMany ? `, OVER ${mostFiles}` : ''}`;
  console.log(`${kb(total)} KB  ${name}${verdict}  (${count}: ${detail.join(', ')})`);
  if (process.argv.includes('-v'))
    for (const file of files.sort((a, b) => size(b) - size(a)))
      console.log(`          ${kb(size(file))}  ${file}`);
}
process.exit(over ? 1 : 0);
