/** The live sessions of this page, for code that must not load theirs to learn of them. */
import type { LiveSession } from './live.svelte';

export const openSessions = new Set<LiveSession>();
