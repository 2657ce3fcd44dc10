// Puts src/theme.js into the page's head as a classic script. A module would run after the first
// paint, and the content security policy allows no inline script.
import { readFileSync } from 'node:fs';
import { minifySync } from 'vite';

const NAME = 'theme.js';

/** `more` is other code that the built page must run as early. */
export function themeScript(more) {
  const source = readFileSync(new URL(`../src/${NAME}`, import.meta.url), 'utf8') + more;
  return {
    name: 'theme-script',
    renderStart() {
      this.emitFile({ type: 'asset', name: NAME, source: minifySync(NAME, source).code });
    },
    transformIndexHtml(_page, { bundle }) {
      const built = Object.values(bundle ?? {}).find((file) => file.names?.includes(NAME));
      const src = built ? `/${built.fileName}` : `/src/${NAME}`;
      return [{ tag: 'script', attrs: { src }, injectTo: 'head' }];
    },
  };
}
