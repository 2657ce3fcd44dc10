import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import { defineConfig, globalIgnores } from 'eslint/config';
import ts from 'typescript-eslint';

const at = (path) => fileURLToPath(new URL(path, import.meta.url));
// The files of release 0.3.0, which had no linter. Lines may be removed, but not added.
const exempt = new Set(readFileSync(at('eslint-exempt.txt'), 'utf8').trim().split('\n').map(at));

export default defineConfig(
  globalIgnores([
    'dist',
    'build',
    '.svelte-check',
    'src/lib/api/schema.ts',
    (path) => exempt.has(path),
  ]),
  js.configs.recommended,
  ts.configs.recommended,
  svelte.configs.recommended,
  { rules: { eqeqeq: ['error', 'smart'] } },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    languageOptions: { parserOptions: { parser: ts.parser } },
    rules: { 'no-undef': 'off' }, // svelte-check reports these, and knows the browser's globals
  },
  {
    files: ['*.js', 'scripts/*.js'],
    languageOptions: { globals: { console: 'readonly', process: 'readonly', URL: 'readonly' } },
  },
);
