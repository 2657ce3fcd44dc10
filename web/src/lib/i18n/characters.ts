/** What the server and the documents' fonts will make of typed text. The tables are theirs. */
import tables from './characters.json';

const SIGNS: Record<string, string> = tables.signs;
const BULLET = new RegExp(`^\\s*[${tables.bullets}](?!\\d)`, 'gm');
const PRIVATE = /[\p{Co}\ufffd]/u;
/** Printed, or without ink of its own. */
const KEPT = new RegExp(
  `[${tables.printable}]|\\s|\\p{Cc}|\\p{Cf}|\\p{Variation_Selector}|\\u20e3|\\p{Emoji_Modifier}`,
  'u',
);

interface CharacterChanges {
  /** The signs that Word's symbol characters will become. */
  converted: string[];
  /** The words before the first symbol character that cannot be read; null if there is none. */
  unreadableAfter: string | null;
  /** Shown on screens, but printed as a box. */
  unprintable: string[];
}

export function characterChanges(text: string): CharacterChanges {
  const chars = [...text.replace(BULLET, '').normalize('NFC')];
  const distinct = [...new Set(chars)];
  const unreadable = chars.findIndex((char) => PRIVATE.test(char) && !SIGNS[char]);
  const before = chars.slice(0, Math.max(unreadable, 0)).map((char) => SIGNS[char] ?? char);
  return {
    converted: distinct.flatMap((char) => SIGNS[char] ?? []),
    unreadableAfter:
      unreadable < 0 ? null : before.join('').trim().split(/\s+/).slice(-3).join(' '),
    unprintable: distinct.filter((char) => !PRIVATE.test(char) && !KEPT.test(char)),
  };
}
