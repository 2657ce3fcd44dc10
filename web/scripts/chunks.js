// Puts what a member needs until hearing into few files. Each request costs a kilobyte each way,
// and a round trip for every level of imports.
import { Buffer } from 'node:buffer';
import { fileURLToPath } from 'node:url';

// Parts of Svelte that only a few pages use.
export const SELDOM =
  'bindings/(select|size|window|universal)|shared/clone|svelte-head|blocks/html|elements/style|media-query|reactive-value|reactivity/(map|set)';

const icons = (names) => `@lucide/svelte/dist/icons/(${names})\\.svelte`;
const group = (name, ...patterns) => ({ name, test: new RegExp(patterns.join('|')) });

/** Chunks whose modules are named one by one. */
const LISTED = [
  group(
    'start',
    `node_modules/svelte/(?!.*(${SELDOM}))`,
    'node_modules/(clsx|esm-env)/',
    'src/(App|main|pages)\\.',
    'src/lib/(api|i18n)/(?!backoff|canonical|characters|files|health|plurals|routes|search|written)',
    'src/lib/state/(action|clock|me|remembered)\\.svelte\\.ts',
    'src/lib/browser/(lazy-load|router|slow-line|text-guard)\\.',
    'src/(app|fonts/first)\\.css',
    'vite/preload-helper',
    'src/lib/media/code\\.',
    'src/features/meeting/room/ahead\\.',
    'src/features/session/protocol/open-sessions',
    'src/lib/ui/(Banner|Button|Field|Header|Lazy|OtherLanguage|Reload)\\.svelte',
    'src/features/accounts/identity/(CodeInput|CodeStep|EntryPage|PasswordStep|SignIn)\\.svelte',
    'src/features/accounts/identity/(kept-step|remembered)\\.ts',
    'src/texts/vi/(errors|sign-in|ui)\\.ts',
    icons('chevron-left|eye|eye-off|lock'),
  ),
  group(
    'room',
    'src/features/meeting/room/Room\\.svelte',
    'src/features/meeting/room/(FirstControls|Foot|RoomFrame|RoomHead|foot-step|moment|sound-first)',
    'src/features/session/vote/(Receipt|TimeLeft|VoteSheet)\\.',
    'src/features/session/protocol/(?!draft|key-|persistence)',
    'src/features/session/(KeyChange|sync-media)',
    'src/lib/(api/backoff|api/canonical|browser/focus)',
    'src/lib/media/join-options',
    'src/lib/ui/(Chip|Digits|RecordingChip|Sheet|digits|sheets)',
    'src/texts/vi/(history|room|stages|vote)\\.ts',
    icons('check|circle-off|clock|mic|minus|triangle-alert|users-round|x'),
  ),
  // Small modules that most later pages share. They import only each other and `start`.
  group(
    'common',
    'node_modules/svelte/.*(bindings/(select|size|universal|window)|svelte-head|elements/style|media-query|reactive-value|reactivity/set)',
    'src/lib/state/(cell|resource)\\.svelte\\.ts',
    'src/lib/(i18n/written|browser/text-size|ui/double-tap)\\.',
    'src/lib/(api/files|browser/in-app|media/capture-errors|ui/Loaded)\\.',
    'src/texts/vi/(frame|ui-later)\\.ts',
    icons('calendar|chevron-(down|right)|circle|circle-check|ellipsis|file-text|gauge|image'),
    icons('key-round|list-checks|map-pin|maximize|medal|phone|play|search|server|video-off'),
    icons('volume-2|zoom-in'),
  ),
];

const source = (path) => fileURLToPath(new URL(`../src/${path}`, import.meta.url));
const components = (folder, ...names) => names.map((name) => `features/${folder}/${name}.svelte`);

/** Chunks that hold these sources and what they import, unless an earlier chunk has it. */
const GATHERED = {
  room: components('meeting/room', 'Room'),
  entry: [
    'frame/start.ts',
    ...components('accounts/identity', 'ExtraSteps', 'FactorHeading', 'NoCode', 'OtherWays'),
    ...components('accounts/identity', 'CannotGetIn', 'Operator', 'PasskeyAlone', 'PasskeyStep'),
  ],
  entrance: [
    ...components('meeting/room', 'DeviceTest', 'RoomBanner', 'RolePrompts'),
    'features/meeting/room/media-notice.ts',
    'lib/media/room.svelte.ts',
  ],
  stage: [
    ...components('meeting/room', 'RoomStage', 'SpeakerStrip'),
    ...components('meeting/stage', 'Gallery', 'Strip'),
    ...components('recordings/transcription', 'ReadAlong'),
  ],
};

const isMediaLibrary = (id) => id.includes('node_modules/livekit-client/');
const listedChunk = (id) => LISTED.find(({ test }) => test.test(id))?.name;

/** These modules and all that they import statically. */
function withImports(ids, graph) {
  const found = new Set(ids);
  for (const id of found) {
    for (const imported of graph.getModuleInfo(id).importedIds) found.add(imported);
  }
  return [...found];
}

function gather(graph) {
  const chunks = new Map();
  for (const [name, sources] of Object.entries(GATHERED)) {
    for (const id of withImports(sources.map(source), graph)) {
      // The library and its users stay apart: pages without sound must not wait for them.
      const usesLibrary = withImports([id], graph).some(isMediaLibrary);
      // Svelte's index files import all its parts, used or not.
      const isSeldom = new RegExp(`node_modules/svelte/.*(${SELDOM})`).test(id);
      if (!usesLibrary && !isSeldom && !chunks.has(id)) chunks.set(id, name);
    }
  }
  return chunks;
}

let gathered;

/** The name of a module's chunk, or null to leave it to the bundler. */
export function chunkOf(id, graph) {
  gathered ??= gather(graph);
  return listedChunk(id) ?? gathered.get(id) ?? null;
}

/** Names the largest script first, so that it gets the connection that is already open. */
export function startFirst() {
  const handler = (page, { bundle }) => {
    const start = Object.values(bundle).find((file) => file.name === 'start');
    const tags = page.match(/<script type="module".*<\/script>/g);
    const startTag = tags.find((tag) => tag.includes(start.fileName));
    const reordered = [startTag, ...tags.filter((tag) => tag !== startTag)];
    return page.replace(/<script type="module".*<\/script>/g, () => reordered.shift());
  };
  return { name: 'start-first', apply: 'build', transformIndexHtml: { order: 'post', handler } };
}

const PLACEHOLDER = 'globalThis.mediaFiles';

/**
 * Tells src/lib/media/code.svelte.ts the addresses and lengths of the media room's files. Its chunk
 * imports them, and so changes its own name with them.
 */
export function mediaFiles() {
  const isMedia = (id) => isMediaLibrary(id) || id === source('lib/media/room.svelte.ts');
  return {
    name: 'media-files',
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const files = chunks
        .filter((chunk) => chunk.moduleIds.some(isMedia))
        .map((chunk) => ({ url: `/${chunk.fileName}`, bytes: Buffer.byteLength(chunk.code) }));
      const start = chunks.find((chunk) => chunk.name === 'start');
      if (!start.code.includes(PLACEHOLDER)) this.error(`the start chunk has no ${PLACEHOLDER}`);
      start.code = start.code.replace(PLACEHOLDER, JSON.stringify(files));
    },
  };
}
