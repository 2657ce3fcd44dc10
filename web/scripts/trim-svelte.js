// Leaves out what the pages do not use of Svelte: hydration, `await` in markup (which the compiler
// refuses without `experimental.async`), `animate:` and `style` attributes (which
// tests/structure.test.ts refuses). Their conditions become constants, so the bundler drops the code.
const NEVER_DEFERRED = ['var defer = should_defer_append();', 'const defer = false;'];
const CHANGES = {
  'client/dom/hydration.js': [
    ['export let hydrating = false;', 'export const hydrating = false;'],
    ['\thydrating = value;\n', ''],
  ],
  'client/reactivity/async.js': [
    ['if (async.length === 0 && pending.length === 0) {', 'if (true) {'],
  ],
  'client/dom/blocks/each.js': [
    NEVER_DEFERRED,
    ['var is_animated = (flags & EACH_IS_ANIMATED) !== 0;', 'const is_animated = false;'],
  ],
  'client/dom/blocks/branches.js': [NEVER_DEFERRED],
  'shared/attributes.js': [['if (value) {\n\t\t\t// strip comments', 'if (false) {\n//']],
};

export function trimSvelte() {
  return {
    name: 'trim-svelte',
    transform(code, id) {
      return CHANGES[id.split('svelte/src/internal/')[1]]?.reduce((made, [from, to]) => {
        if (!made.includes(from)) throw new Error(`svelte has changed: no "${from}" in ${id}`);
        return made.replace(from, to);
      }, code);
    },
  };
}
