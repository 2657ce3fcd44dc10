/**
 * Marks the elements that show one of the demo's Vietnamese texts with its English translation.
 *
 * The translation is an attribute that a style draws, so the page's own text stays as it is.
 */

/** English translations by their Vietnamese text. */
type Glosses = Record<string, string>;

interface Reading {
  text: string;
  /** The Vietnamese texts that the element or one of its descendants shows. */
  found: string[];
}

/** The demo's own parts, deleted words, and words that are only for screen readers. */
const SKIPPED = '[data-step], [data-subtitles], del, .sr, svg, select, textarea';

/** A title is quoted with and without its capital and its full stop. */
const normalized = (text: string) =>
  text.replace(/\s+/g, ' ').trim().replace(/\.$/, '').toLowerCase();

/** Gives `data-gloss` to the innermost element around each translated text. */
function markGlosses(root: Element, translations: Map<string, string>) {
  const originals = [...translations.keys()];

  function read(node: Node): Reading {
    if (node instanceof Text) return { text: node.data, found: [] };
    if (!(node instanceof HTMLElement) || node.matches(SKIPPED)) return { text: '', found: [] };
    const children = [...node.childNodes].map(read);
    const text = children.map((child) => child.text).join('');
    const shown = normalized(text);
    const found = originals.filter((original) => shown.includes(original));
    const own = found
      .filter((original) => !children.some((child) => child.found.includes(original)))
      .filter((original) => !found.some((other) => other !== original && other.includes(original)))
      .sort((first, second) => shown.indexOf(first) - shown.indexOf(second));
    setGloss(node, own.map((original) => translations.get(original)).join(' '));
    return { text, found };
  }

  read(root);
}

function setGloss(element: HTMLElement, gloss: string) {
  if (!gloss) element.removeAttribute('data-gloss');
  else if (element.dataset.gloss !== gloss) element.dataset.gloss = gloss;
}

/** Keeps the page's glosses up to date until the returned function is called. */
export function showGlosses(root: Element, glosses: Glosses): () => void {
  const translations = new Map(
    Object.entries(glosses).map(([original, english]) => [normalized(original), english]),
  );
  const observer = new MutationObserver(() => markGlosses(root, translations));
  observer.observe(root, { childList: true, characterData: true, subtree: true });
  markGlosses(root, translations);
  return () => {
    observer.disconnect();
    markGlosses(root, new Map());
  };
}
