/** The stage's controls as data: the row, its menu and the keyboard all work from one list. */
import type { Component } from 'svelte';
import { takesShortcuts } from '$lib/browser/shortcuts';

/** The parts of the menu, in order. */
export const GROUPS = ['session', 'view', 'device'] as const;

export interface Control {
  id: string;
  label: string;
  /** A few words beside the label, such as "on" or a count. */
  state?: string;
  icon: Component<{ size?: number }>;
  pressed?: boolean;
  /** Switched on, but not getting through. */
  warn?: boolean;
  /** The letter that does the same together with Alt. */
  letter?: string;
  /** What the menu's button says while this control is in the menu. */
  news?: string;
  /** Its part of the menu; `session` if not given. */
  group?: (typeof GROUPS)[number];
  /** It has nothing to show at this step, and keeps its place. */
  disabled?: boolean;
  /** Never in the row. */
  rare?: boolean;
  press: () => void;
}

/** The row takes the first `places` of them, and the menu takes the others. */
export function arrange(controls: readonly Control[], places: number) {
  const row = controls.filter((one) => !one.rare).slice(0, Math.max(2, places));
  return { row, menu: controls.filter((one) => !row.includes(one)) };
}

/**
 * Alt alone, with the key's place on the keyboard. Plain letters belong to Telex and to screen
 * readers, Ctrl+Alt to screen readers, and Ctrl+Shift, Alt+Shift and Alt+Z switch input methods.
 */
export function controlFor(event: KeyboardEvent, controls: readonly Control[]) {
  const { altKey, ctrlKey, metaKey, shiftKey, code } = event;
  if (!altKey || ctrlKey || metaKey || shiftKey || !takesShortcuts(event)) return undefined;
  return controls.find(({ letter }) => letter && code === `Key${letter}`);
}
