/** Splits the text of minutes into headings, tables and paragraphs. */
export type Block =
  | { kind: 'part' | 'item' | 'text'; text: string }
  | { kind: 'table'; head: string[]; rows: string[][] };

function blockOf(text: string): Block {
  const lines = text.split('\n').map((line) => line.split('\t'));
  const [head = [], ...rows] = lines;
  if (lines.every((cells) => cells.length > 1)) return { kind: 'table', head, rows };
  if (rows.length) return { kind: 'text', text };
  if (/^[IVX]+\. /.test(text)) return { kind: 'part', text };
  return { kind: /^\d+[a-z]*\. /.test(text) ? 'item' : 'text', text };
}

/** Before wording 4, typed text could have tabs and blank lines, so it must not be interpreted. */
export const blocksOf = (text: string, wording: number): Block[] =>
  wording < 4
    ? [{ kind: 'text', text }]
    : text
        .replace(/\n+$/, '')
        .split(/\n{2,}/)
        .map(blockOf);
