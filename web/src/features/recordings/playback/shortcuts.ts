/** The player's keyboard shortcuts. ShortcutHelp.svelte lists them. */
import { takesShortcuts } from '$lib/browser/shortcuts';
import type { Player } from './player.svelte';

const acts: Record<string, (player: Player, fill: () => void) => void> = {
  ' ': (player) => player.toggle(),
  ArrowLeft: (player) => player.back(),
  ArrowRight: (player) => player.ahead(),
  n: (player) => player.next('turn'),
  b: (player) => player.next('vote'),
  t: (player) => player.faster(),
  f: (_, fill) => fill(),
  '1': (player) => player.watch(null),
  '2': (player) => player.watch(player.main),
  '3': (player) => (player.everybody = true),
};

/** Not while somebody writes, presses a button by its key, or looks at a dialog. */
export function handleShortcut(event: KeyboardEvent, player: Player, fill: () => void) {
  const act = acts[event.key.length === 1 ? event.key.toLowerCase() : event.key];
  const other = event.ctrlKey || event.metaKey || event.altKey;
  const at = event.target instanceof Element ? event.target : null;
  if (!act || other || !takesShortcuts(event)) return;
  if (event.key === ' ' && at?.closest('button, a, summary')) return;
  event.preventDefault();
  act(player, fill);
}
