// Leaves out what the pages do not use of Svelte: hydration, custom renderers, `await` in
// markup (which the compiler refuses without `experimental.async`), and what
// tests/structure.test.ts refuses: `getAbortSignal`, `$state.eager`, `animate:` and `style`
// attributes. Their conditions become constants, so the bundler drops the code.
const neverSet = (flag, value = 'true') => [
  [`export let ${flag} = false;`, `export const ${flag} = false;`],
  [`\t${flag} = ${value};\n`, ''],
];
const CHANGES = {
  'client/dom/hydration.js': [
    ...neverSet('hydrating', 'value'),
    ...neverSet('hydrating_data', 'value'),
  ],
  'client/reactivity/effects.js': neverSet('eager_effects_used'),
  'client/custom-renderer/state.js': [
    ['export let current_renderer', 'export const current_renderer'],
    [/\tcurrent_renderer = \w+;\n/g, ''],
  ],
  'flags/index.js': [
    ...neverSet('abort_signals_used'),
    ...neverSet('async_mode_flag'),
    ['\tasync_mode_flag = false;\n', ''],
  ],
  'client/dom/blocks/each.js': [
    ['var is_animated = (flags & EACH_IS_ANIMATED) !== 0;', 'const is_animated = false;'],
  ],
  'shared/attributes.js': [['if (value) {\n\t\t\tvalue = String(value).trim();', 'if (false) {']],
};

export function trimSvelte() {
  return {
    name: 'trim-svelte',
    transform(code, id) {
      return CHANGES[id.split('svelte/src/internal/')[1]]?.reduce((made, [from, to]) => {
        const changed = made.replace(from, to);
        if (changed === made) throw new Error(`svelte has changed: no "${from}" in ${id}`);
        return changed;
      }, code);
    },
  };
}
