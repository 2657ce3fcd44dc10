// Writes NAME.br beside each script and style sheet. It is a sixth smaller than gzip, and too slow
// to make while a browser waits.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';

const compress = promisify(brotliCompress);

export function brotliCopies() {
  return {
    name: 'brotli-copies',
    apply: 'build',
    async writeBundle({ dir }, bundle) {
      const writeCopy = async (file) => {
        const compressed = await compress(file.code ?? file.source);
        await writeFile(join(dir, `${file.fileName}.br`), compressed);
      };
      const files = Object.values(bundle).filter(({ fileName }) => /\.(js|css)$/.test(fileName));
      await Promise.all(files.map(writeCopy));
    },
  };
}
