/**
 * Guards the page's text against translators and reader extensions. They replace text nodes, Svelte
 * goes on writing into the detached ones, and the screen keeps old numbers, names and choices.
 * Their changes are undone at once; if they persist, the page is covered and says why.
 */

/** Times in a row that the page's words are put back; then somebody insists. */
const ROUNDS = 20;
const CALM_MS = 10_000;

/** This page inserts and removes, it never replaces in one step, and it has no <font>. */
function foreign(records: MutationRecord[]): Set<Node> {
  const found = new Set<Node>();
  for (const { addedNodes, removedNodes } of records) {
    for (const node of addedNodes) {
      if (removedNodes.length || node.nodeName === 'FONT') found.add(node);
    }
  }
  return found;
}

/** Puts back what stood where `theirs` stand, the last change first. */
function undo(records: MutationRecord[], theirs: Set<Node>) {
  for (const {
    target,
    addedNodes,
    removedNodes,
    previousSibling,
    nextSibling,
  } of records.reverse()) {
    if (!removedNodes.length) continue;
    const there = (node: Node | null) => !!node && theirs.has(node) && node.parentNode === target;
    const before = [...addedNodes, nextSibling].find(there);
    const next = before ?? (there(previousSibling) ? previousSibling!.nextSibling : undefined);
    if (next !== undefined) for (const node of removedNodes) target.insertBefore(node, next);
  }
  for (const node of theirs) node.parentNode?.removeChild(node);
}

export function guardPageText(page: HTMLElement, insisted: () => void) {
  let rounds = 0;
  let last = 0;
  const observer = new MutationObserver((records) => {
    const theirs = foreign(records);
    if (!theirs.size) return;
    rounds = Date.now() - last > CALM_MS ? 1 : rounds + 1;
    last = Date.now();
    undo(records, theirs);
    observer.takeRecords();
    if (rounds < ROUNDS) return;
    observer.disconnect();
    insisted();
  });
  observer.observe(page, { childList: true, subtree: true });
}
