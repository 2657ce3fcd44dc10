// Makes the page that verifies dossiers one file, with Python in it. The server adds the verifier's
// source as it gives the page out (server/archive/verifier_page.py).
import { createHash } from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { wheels } from './wheels.js';

const at = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));
const pyodide = (name) => readFileSync(at(`node_modules/pyodide/${name}`));

async function script(name) {
  const lib = { entry: at(`src/verifier/${name}.ts`), formats: ['iife'], name };
  const [made] = await build({ configFile: false, logLevel: 'warn', build: { lib, write: false } });
  return made.output[0].code;
}

const page = await script('page');
// A page that is opened from a disk can start no worker that is a module.
const runtime = String(pyodide('pyodide.asm.mjs'))
  .replaceAll('import.meta.url', '"file:///"')
  .replace(/export default \w+;?/, '');
const lock = JSON.parse(pyodide('pyodide-lock.json'));
const worker = ['"use strict"', runtime, pyodide('pyodide.js'), await script('worker')];
const parts = {
  worker: gzipSync(worker.join('\n;\n')),
  wasm: gzipSync(pyodide('pyodide.asm.wasm')),
  stdlib: pyodide('python_stdlib.zip'),
  lock: Buffer.from(JSON.stringify({ ...lock, packages: {} })),
  ...Object.fromEntries(wheels(lock.info).map((bytes, n) => [`program${n}`, bytes])),
};
// No connection is allowed: the browser itself sees to it that a dossier goes nowhere.
const own = `'sha256-${createHash('sha256').update(page).digest('base64')}'`;
const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src ${own} 'wasm-unsafe-eval'; worker-src blob:`;
const html = [
  '<!doctype html><html lang="vi"><meta charset="utf-8">',
  '<!-- Holds Pyodide (MPL-2.0, source: github.com/pyodide/pyodide), Python (PSF), noble-curves (MIT), Tinos (OFL), a subset of DejaVu Sans (Bitstream Vera licence), and Python wheels, each with its licence inside. -->',
  `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
  readFileSync(at('src/verifier/page.html')),
  `<script>${page}</script>`,
  ...Object.entries(parts).map(
    ([id, bytes]) => `<script type="text/plain" id="${id}">${bytes.toString('base64')}</script>`,
  ),
];
// Renamed when complete, because the demo may already be running.
writeFileSync(at('dist/verifier.new.gz'), gzipSync(html.join('\n'), { level: 1 }));
renameSync(at('dist/verifier.new.gz'), at('dist/verifier.html.gz'));
