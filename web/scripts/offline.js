// Builds the offline page and the service worker after the pages. They share no file with them, so
// the worker can keep all of its own, and a first visit pays nothing for them.
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build, minifySync } from 'vite';

/** `plugins` makes new instances of those that compile the pages. */
export function offlinePage(plugins) {
  let config;
  return {
    name: 'offline-page',
    apply: 'build',
    configResolved: (resolved) => void (config = resolved),
    async writeBundle() {
      const root = join(config.root, 'src/offline');
      const outDir = resolve(config.root, config.build.outDir);
      const { output } = await build({
        configFile: false,
        root,
        publicDir: false,
        logLevel: 'warn',
        plugins: plugins(join(config.root, 'svelte.config.js')),
        resolve: { alias: config.resolve.alias },
        build: {
          outDir,
          emptyOutDir: false,
          target: config.build.target,
          assetsDir: 'assets/offline',
          assetsInlineLimit: 0,
          modulePreload: false,
          rolldownOptions: { input: join(root, 'offline.html'), checks: { pluginTimings: false } },
        },
      });
      const files = output.map((file) => `/${file.fileName}`).sort();
      const page = readFileSync(join(outDir, 'offline.html'));
      const version = createHash('sha256').update(page).digest('hex').slice(0, 12);
      const head = `const FILES = ${JSON.stringify(files)}, VERSION = '${version}';\n`;
      const source = head + readFileSync(join(root, 'worker.js'), 'utf8');
      writeFileSync(join(outDir, 'worker.js'), minifySync('worker.js', source).code);
    },
  };
}
