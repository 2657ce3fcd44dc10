// Leaves out two features of Svelte that the pages do not use: hydration, and `await` in markup,
// which the compiler refuses without `experimental.async`. Their conditions become constants, so
// that the bundler can drop the code.
const NEVER_DEFERRED = ['var defer = should_defer_append();', 'const defer = false;'];
const CHANGES = {
  'dom/hydration.js': [
    ['export let hydrating = false;', 'export const hydrating = false;'],
    ['\thydrating = value;\n', ''],
  ],
  'reactivity/async.js': [['if (async.length === 0 && pending.length === 0) {', 'if (true) {']],
  'dom/blocks/each.js': [NEVER_DEFERRED],
  'dom/blocks/branches.js': [NEVER_DEFERRED],
};

export function trimSvelte() {
  return {
    name: 'trim-svelte',
    transform(code, id) {
      return CHANGES[id.split('svelte/src/internal/client/')[1]]?.reduce((made, [from, to]) => {
        if (!made.includes(from)) throw new Error(`svelte has changed: no "${from}" in ${id}`);
        return made.replace(from, to);
      }, code);
    },
  };
}
