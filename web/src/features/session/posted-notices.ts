/** The notices of the mounted `PostNotice` components. */
import { SvelteSet } from 'svelte/reactivity';
import type { Notice } from './notices';

export const posted = new SvelteSet<() => Notice>();
