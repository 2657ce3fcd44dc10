/** The players that this page shows, for code that follows their position from outside. */
import type { Player } from './player.svelte';

export const openPlayers = new Set<Player>();
