// The Python libraries of the page that verifies dossiers: the versions and hashes of
// requirements.txt, as their makers built them for WebAssembly. Fetched once.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { fileURLToPath } from 'node:url';

const LIBRARIES = `annotated-types asn1crypto fonttools pydantic pydantic-core pyhanko
  pyhanko-certvalidator pypdfium2 rfc8785 typing-extensions typing-inspection tzdata uritools`.split(
  /\s+/,
);
const at = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

function pip(...given) {
  const env = { ...process.env, PYTHONPATH: '' }; // by which a wheel's build hides pip
  const run = (python, more, stdio) => spawnSync(python, ['-m', 'pip', ...more], { env, stdio });
  const pythons = [at('../.venv/bin/python'), process.env.PYTHON, 'python3'];
  const python = pythons.find((one) => one && run(one, ['--version']).status === 0);
  if (python && run(python, given, 'inherit').status === 0) return;
  console.error('Downloading the libraries of the verifier page needs pip and a network.');
  process.exit(1);
}

/** The bytes of each, for the Pyodide that its lock file's `info` describes. */
export function wheels({ abi_version, python }) {
  const pinned = fs
    .readFileSync(at('../requirements.txt'), 'utf8')
    .split(/^(?=\w)/m)
    .filter((entry) => LIBRARIES.includes(entry.split('==')[0]))
    .map((entry) => entry.replace(/;[^\\]*/, '')) // whatever system it is pinned for
    .join('');
  const name = createHash('sha256').update(abi_version).update(pinned).digest('hex').slice(0, 16);
  const folder = at(`node_modules/.cache/wheels-${name}`);
  if (!fs.existsSync(folder)) {
    fs.mkdirSync(`${folder}.new`, { recursive: true });
    fs.writeFileSync(`${folder}.txt`, pinned);
    pip(
      ...['download', '--quiet', '--disable-pip-version-check', '--no-deps', '--require-hashes'],
      `--platform=pyemscripten_${abi_version}_wasm32`,
      `--python-version=${python}`,
      ...['--only-binary=:all:', `--requirement=${folder}.txt`, `--dest=${folder}.new`],
    );
    fs.renameSync(`${folder}.new`, folder);
  }
  return fs
    .readdirSync(folder)
    .sort()
    .map((file) => fs.readFileSync(`${folder}/${file}`));
}
