import { readdirSync, readFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import pages from './vite.config.ts';

const at = (path: string) => new URL(path, import.meta.url);

// Only a test file that replaces modules, globals or timers needs a context of its own.
const tests = readdirSync(at('./tests'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.test.ts'))
  .map((name) => `tests/${name}`);
const changesGlobals = (file: string) =>
  /\bvi\.|vitest-environment|globalThis|indexedDB/.test(readFileSync(at(file), 'utf8'));

export default defineConfig({
  ...pages,
  test: {
    projects: [
      {
        extends: true,
        test: { name: 'isolated', include: tests.filter(changesGlobals), pool: 'vmForks' },
      },
      {
        extends: true,
        test: {
          name: 'shared',
          include: tests.filter((file) => !changesGlobals(file)),
          isolate: false,
        },
      },
    ],
    environment: 'node',
    setupFiles: ['tests/setup.ts'],
    // These guard against hangs, also on a busy machine.
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
