// Builds the English catalogues into one classic script, which sets `globalThis.english` before any
// module runs, and makes each Vietnamese catalogue end in `...globalThis.english?.[n]`.
// The script also carries the code that chooses plurals.
// No module imports English, so it changes no chunk, and only those who chose it download it.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { minifySync, parseSync } from 'vite';
import { choosePlurals } from '../src/lib/i18n/plurals.ts';

const FOLDER = new URL('../src/texts/en/', import.meta.url);
/** Their pages import both languages. */
const IMPORTED = ['demo.ts', 'verifier.ts'];

/** The values of a module's top-level constants, by name. */
function constants(file, source) {
  const { program, errors } = parseSync(file, source);
  if (errors.length) throw new Error(`${file}: ${errors[0].message}`);
  const declared = program.body.flatMap((node) => (node.declaration ?? node).declarations ?? []);
  return new Map(declared.map(({ id, init }) => [id.name, init]));
}

/** The object literal behind `name`, `{…} as const` or `texts(…)`. */
function literalOf(node, known) {
  if (!node || node.type === 'ObjectExpression') return node;
  return literalOf(node.expression ?? node.arguments?.[0] ?? known.get(node.name), known);
}

const readCatalogues = () =>
  readdirSync(FOLDER)
    .filter((file) => file.endsWith('.ts') && !IMPORTED.includes(file))
    .sort()
    .flatMap((file) => {
      const source = readFileSync(new URL(file, FOLDER), 'utf8');
      return [...constants(file, source)].map(([name, { start, end }]) => ({
        file,
        name,
        code: source.slice(start, end),
      }));
    });

export function englishScript(catalogues = readCatalogues()) {
  const source = `globalThis.english = [${catalogues.map(({ code }) => code)}];
    globalThis.english.plurals = ${choosePlurals};
    document.documentElement.lang = 'en';
    document.currentScript.remove(); // frame/upgrade.svelte.ts would take it for another build`;
  return minifySync('english.js', source).code;
}

/**
 * The plugin, and the code that a blocking script in the page's head runs to load English.
 * `reader` is the plugin for a second build that uses the same script.
 */
export function englishTexts() {
  const catalogues = readCatalogues();
  const source = englishScript(catalogues);
  const fileName = `assets/${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`;
  // Only a written script holds the page's modules back until it has run.
  const loader = `if (/(^| )chibo_language=en(;|$)/.test(document.cookie))
    document.write('<script src=/${fileName}><\\/script>');`;
  const reader = {
    name: 'english-texts',
    enforce: 'pre',
    transform: {
      filter: { id: /\/src\/texts\/vi\// },
      handler(code, id) {
        for (const [index, { file, name }] of catalogues.entries()) {
          if (!id.endsWith(`/${file}`)) continue;
          const known = constants(file, code);
          const end = literalOf(known.get(name), known)?.properties.at(-1).end;
          if (!end) this.error(`texts/en/${file} has ${name}, which texts/vi/${file} lacks.`);
          code = `${code.slice(0, end)}, ...globalThis.english?.[${index}]${code.slice(end)}`;
        }
        return { code, map: null };
      },
    },
  };
  const plugin = {
    ...reader,
    // Vitest keeps transformed modules, and a new catalogue changes the others' numbers.
    configureVitest({ defineCacheKeyGenerator }) {
      const order = catalogues.map(({ file, name }) => `${file}/${name}`).join();
      defineCacheKeyGenerator(({ id }) => (id.includes('/src/texts/vi/') ? order : undefined));
    },
    renderStart() {
      this.emitFile({ type: 'asset', fileName, source });
    },
    configureServer(server) {
      server.middlewares.use(`/${fileName}`, (_request, response) =>
        response.setHeader('Content-Type', 'text/javascript; charset=utf-8').end(englishScript()),
      );
    },
    transformIndexHtml: (_page, { server }) =>
      server ? [{ tag: 'script', children: loader, injectTo: 'head' }] : [],
  };
  return { plugin, reader, loader };
}
