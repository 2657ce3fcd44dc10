import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { brotliCopies } from './scripts/brotli.js';
import { chunkOf, mediaFiles, SELDOM, startFirst } from './scripts/chunks.js';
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
    startFirst(),
    mediaFiles(),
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
      // scripts/chunks.js puts lazily imported modules together on purpose.
      checks: { pluginTimings: false, ineffectiveDynamicImport: false },
      // We make no custom elements; without this their base class comes along all the same.
      treeshake: {
        moduleSideEffects: (id) =>
          !new RegExp(`svelte/src/.*(${SELDOM}|custom-element|legacy-client)`).test(id),
      },
      output: {
        generatedCode: { symbols: false },
        codeSplitting: { groups: [{ name: chunkOf, includeDependenciesRecursively: false }] },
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
