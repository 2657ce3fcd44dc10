/** What all keyboard shortcuts have in common. */

/** Not while somebody writes, composes a letter in an input method, or looks at a dialog. */
export function takesShortcuts(event: KeyboardEvent): boolean {
  const at = event.target instanceof Element ? event.target : null;
  return !(
    event.isComposing ||
    document.querySelector('dialog[open]') ||
    at?.closest('input:not([type=range]), textarea, select, [contenteditable]')
  );
}
