/** Runs the verifier of `chibo verify`, its very source, in Python compiled for the browser. */
import type { loadPyodide as Load, PyodideConfig } from 'pyodide';
import absent from './absent.py?raw';
import answering from './answering.py?raw';
import apart from './apart.py?raw';
import curve from './curve.py?raw';
import edwards from './edwards.py?raw';
import { check, product } from './group';
import { byBrowser, confirmed, ecdsa, point } from './signatures';

// scripts/verifier.js puts Pyodide's own scripts before this one.
declare const loadPyodide: typeof Load;
declare const _createPyodideModule: NonNullable<PyodideConfig['createPyodideModule']>;

export interface Question {
  /** What the page carries, by name; `program` is ZIP files of Python. */
  parts: Record<'wasm' | 'stdlib' | 'lock', Blob> & { program: Blob[] };
  file: File;
  known: string;
  language: 'vi' | 'en';
  /** The reader's certificates and revocation lists; `edition` rises when they change. */
  trust: { edition: number; files: Map<string, ArrayBuffer> };
}

async function start(parts: Question['parts']) {
  // Pyodide asks for its files by address; none leaves this page.
  self.fetch = async (url) =>
    String(url).endsWith('.wasm')
      ? new Response(parts.wasm, { headers: { 'content-type': 'application/wasm' } })
      : new Response(parts.stdlib);
  const python = await loadPyodide({
    indexURL: 'file:///',
    lockFileContents: await parts.lock.text(),
    createPyodideModule: _createPyodideModule,
  });
  python.registerJsModule('signatures', { byBrowser, ecdsa, point });
  python.registerJsModule('group', { check, product });
  for (const part of parts.program) python.unpackArchive(await part.arrayBuffer(), 'zip');
  const own = {
    absent,
    answering,
    'server/documents/signatures/isolation': apart,
    'voting/curve': curve,
    'voting/edwards': edwards,
  };
  for (const [name, source] of Object.entries(own)) python.FS.writeFile(`${name}.py`, source);
  python.pyimport('absent').install();
  python.FS.mkdir('/given');
  return python;
}

let started: ReturnType<typeof start> | undefined;

async function answer({ parts, file, known, trust, language }: Question): Promise<string> {
  const python = await (started ??= start(parts));
  const folder = `/trust/${trust.edition}`;
  python.FS.mkdirTree(folder);
  for (const [name, bytes] of trust.files)
    python.FS.writeFile(`${folder}/${name}`, new Uint8Array(bytes));
  // Read from the disk as it is needed: a dossier with its recording may be gigabytes.
  const given = { blobs: [{ name: 'ho-so.zip', data: file }] };
  python.FS.mount(python.FS.filesystems.WORKERFS, given, '/given');
  try {
    const { answer, forget } = python.pyimport('answering');
    return await confirmed(() => answer('/given/ho-so.zip', known, folder, language), forget);
  } finally {
    python.FS.unmount('/given');
  }
}

self.onmessage = ({ data }: MessageEvent<Question>) =>
  answer(data).then(
    (result) => self.postMessage({ result }),
    (error: unknown) => self.postMessage({ error: String(error) }),
  );
