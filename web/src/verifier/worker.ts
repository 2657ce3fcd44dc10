/** Runs the verifier of `chibo verify`, its very source, in Python compiled for the browser. */
import { p256 } from '@noble/curves/nist.js';
import { hexToBytes } from '@noble/curves/utils.js';
import type { loadPyodide as Load } from 'pyodide';
import curve from './curve.py?raw';

// scripts/verifier.js puts Pyodide's own scripts before this one.
declare const loadPyodide: typeof Load;

export interface Question {
  /** What the page carries, by name. */
  parts: Record<'wasm' | 'stdlib' | 'lock' | 'program', Blob>;
  file: File;
  known: string;
}

function orElse<T>(work: () => T, otherwise: T): T {
  try {
    return work();
  } catch {
    return otherwise;
  }
}

/** All in hex. WebCrypto answers only later, and Python cannot wait for it. */
const signatures = {
  point: (point: string) => orElse(() => p256.Point.fromHex(point).toHex(false), ''),
  verifies: (signature: string, digest: string, point: string) =>
    orElse(
      () =>
        p256.verify(hexToBytes(signature), hexToBytes(digest), hexToBytes(point), {
          prehash: false,
          lowS: false,
        }),
      false,
    ),
};

async function start(parts: Question['parts']) {
  // Pyodide asks for its files by address; none leaves this page.
  self.fetch = async (url) =>
    String(url).endsWith('.wasm')
      ? new Response(parts.wasm, { headers: { 'content-type': 'application/wasm' } })
      : new Response(parts.stdlib);
  const python = await loadPyodide({
    indexURL: 'file:///',
    lockFileContents: await parts.lock.text(),
  });
  python.registerJsModule('p256', signatures);
  python.unpackArchive(await parts.program.arrayBuffer(), 'zip');
  python.FS.writeFile('voting/curve.py', curve);
  python.FS.mkdir('/given');
  return python;
}

let started: ReturnType<typeof start> | undefined;

async function answer({ parts, file, known }: Question): Promise<string> {
  const python = await (started ??= start(parts));
  // Read from the disk as it is needed: a dossier with its recording may be gigabytes.
  const given = { blobs: [{ name: 'ho-so.zip', data: file }] };
  python.FS.mount(python.FS.filesystems.WORKERFS, given, '/given');
  try {
    return python.pyimport('server.verify.browser').answer('/given/ho-so.zip', known);
  } finally {
    python.FS.unmount('/given');
  }
}

self.onmessage = ({ data }: MessageEvent<Question>) =>
  answer(data).then(
    (told) => self.postMessage({ told }),
    (error: unknown) => self.postMessage({ error: String(error) }),
  );
