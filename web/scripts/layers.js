// Fails when a file imports from a layer above its own, so that folders cannot form a cycle.
// This is not an ESLint rule, because ESLint skips the files in eslint-exempt.txt.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const SOURCE = fileURLToPath(new URL('../src', import.meta.url));
/** Lowest first. All but the first and the last are folders of src/features. */
const LAYERS = [
  'lib',
  'guide',
  'session',
  'accounts',
  'documents',
  'secret_ballots',
  'verify',
  'recordings',
  'archive',
  'federation',
  'oversight',
  'notebook',
  'meeting',
  'search',
  'ops',
  'home',
  'demo',
  'root',
];
/** Any quoted relative or aliased path: static, type and dynamic imports, and workers' URLs. */
const IMPORTED = /(?<=['"`])(\.\.?|\$(lib|texts|features))\/[^'"`\s]+/g;

function layerOf(path) {
  const [folder, feature] = path.split('/');
  if (folder !== 'features') return ['lib', 'texts', 'fonts'].includes(folder) ? 'lib' : 'root';
  if (!LAYERS.includes(feature)) throw new Error(`Add ${feature} to LAYERS in scripts/layers.js.`);
  return feature;
}

for (const file of readdirSync(SOURCE, { recursive: true })) {
  if (!/\.(js|ts|svelte)$/.test(file)) continue;
  const layer = layerOf(file);
  for (const path of readFileSync(join(SOURCE, file), 'utf8').match(IMPORTED) ?? []) {
    const target = path.startsWith('$') ? path.slice(1) : join(dirname(file), path);
    if (target.startsWith('../')) continue; // outside src, such as the guide's Markdown
    if (LAYERS.indexOf(layerOf(target)) <= LAYERS.indexOf(layer)) continue;
    console.error(`src/${file} imports ${path}, but ${layerOf(target)} is above ${layer}.`);
    process.exitCode = 1;
  }
}
