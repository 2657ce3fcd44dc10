import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { brotliCopies } from './scripts/brotli.js';
import { englishTexts } from './scripts/english.js';
import { guidePages } from './scripts/guide.js';
import { plainIcons } from './scripts/icons.js';
import { offlinePage } from './scripts/offline.js';
import { themeScript } from './scripts/theme.js';
import { trimSvelte } from './scripts/trim-svelte.js';

const server = process.env.CHIBO_SERVER ?? 'http://127.0.0.1:8000';
const at = (path: string) => fileURLToPath(new URL(path, import.meta.url));

// The Host header is kept, so that the demo's <name>.localhost addresses work in development.
const proxy = { '/api': { target: server, ws: true, changeOrigin: false } };

// Parts of Svelte that only a few pages use.
const SELDOM =
  'bindings/(select|size|window|universal)|shared/clone|svelte-head|blocks/html|elements/style|media-query|reactive-value';
// What a first visit needs, in few files: many small ones compress badly and wait in line.
const icons = (names: string) => `@lucide/svelte/dist/icons/(${names})\\.svelte`;
const group = (name: string, ...parts: string[]) => ({
  name,
  test: new RegExp(parts.join('|')),
  includeDependenciesRecursively: false,
});
const firstNeeded = [
  group(
    'start',
    `node_modules/svelte/(?!.*(${SELDOM}))`,
    'node_modules/(clsx|esm-env)/',
    'src/(App|main|pages)\\.',
    'src/lib/(api|i18n)/(?!backoff|canonical|characters|files|health|plurals|routes|search|written)',
    'src/lib/state/(action|clock|me|remembered)\\.svelte\\.ts',
    'src/lib/browser/(lazy-load|router|text-guard)\\.',
    'src/(app|fonts/first)\\.css',
    'vite/preload-helper',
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
    'src/features/meeting/room/(FirstControls|Foot|RoomFrame|RoomHead|foot-step|moment)',
    'src/features/session/vote/(Receipt|TimeLeft|VoteSheet)\\.',
    // What checks signatures may come while the first picture of the room is drawn.
    'src/features/session/protocol/(?!chain|draft|fault|key-|log-verifier|persistence|pins|verifier)',
    'src/features/session/(KeyChange|sync-media)',
    'src/lib/(api/backoff|api/canonical|browser/focus)',
    'src/lib/media/join-options',
    'src/lib/ui/(Chip|Digits|RecordingChip|Sheet|digits|sheets)',
    'src/texts/vi/(room|stages|vote)\\.ts',
    icons('check|circle-off|mic|minus|triangle-alert|users-round|x'),
  ),
  // Small modules that most later pages share. They import only each other and `start`.
  group(
    'common',
    'node_modules/svelte/.*(bindings/(select|size|universal|window)|svelte-head|elements/style|media-query|reactive-value)',
    'src/lib/state/(cell|resource)\\.svelte\\.ts',
    'src/lib/(i18n/written|browser/text-size|ui/double-tap)\\.',
    'src/lib/(api/files|browser/in-app|media/capture-errors|ui/Loaded)\\.',
    'src/texts/vi/(frame|ui-later)\\.ts',
    icons('calendar|chevron-(down|right)|circle|circle-check|ellipsis|file-text|gauge|image'),
    icons('key-round|list-checks|map-pin|maximize|medal|phone|play|search|server|video-off'),
    icons('volume-2|zoom-in'),
  ),
  // Small modules of the stage. As separate files, each would lengthen the room's list of imports.
  group(
    'stage-parts',
    'src/features/meeting/stage/(full-screen|outcome)\\.',
    'src/features/(guide/GuideLink|session/chat-unread)\\.',
    'src/lib/(browser/shortcuts|media/identity)\\.',
    icons('hand|pause'),
  ),
  group(
    'room-texts',
    'src/texts/vi/(captions|course|data-mode|late-speech|paper|result|room-sheets|room-stage)\\.ts',
  ),
];

const english = englishTexts();
const pages = (configFile: string) => [
  plainIcons(),
  trimSvelte(),
  themeScript(english.loader),
  svelte({ configFile }),
];

export default defineConfig({
  plugins: [
    guidePages(),
    english.plugin,
    pages(at('./svelte.config.js')),
    brotliCopies(),
    // Its English comes from the browser's cache, so that the worker downloads none.
    offlinePage((configFile) => [english.reader, ...pages(configFile)]),
  ],
  resolve: {
    alias: { $features: at('./src/features'), $lib: at('./src/lib'), $texts: at('./src/texts') },
    ...(process.env.VITEST ? { conditions: ['browser'] } : {}),
  },
  build: {
    // Read by iOS 15 and the last Chrome of Android 7; functions they lack are in src/lib/browser/polyfills.ts.
    target: 'es2022',
    manifest: true,
    reportCompressedSize: false,
    // A font or picture inlined as data: would be refused by the content security policy.
    assetsInlineLimit: 0,
    modulePreload: false,
    chunkSizeWarningLimit: 1000, // `npm run size` judges what a visit loads
    rolldownOptions: {
      checks: { pluginTimings: false },
      // We make no custom elements; without this their base class comes along all the same.
      treeshake: {
        moduleSideEffects: (id) =>
          !new RegExp(`svelte/src/.*(${SELDOM}|custom-element|legacy-client)`).test(id),
      },
      output: {
        generatedCode: { symbols: false },
        codeSplitting: { groups: firstNeeded },
        // The first files list all styles and pages: names without words spare a first visit some of it.
        assetFileNames: 'assets/[hash:7][extname]',
        chunkFileNames: 'assets/[hash:7].js',
      },
    },
  },
  worker: { rolldownOptions: { checks: { pluginTimings: false } } },
  server: { proxy, fs: { allow: [at('.'), at('../docs/guide')] } },
  preview: { proxy },
});
