/** Where the addresses below `/chi-bo/:cell` lead. Released notices and bookmarks have them. */

const PARTS = new Map([
  ['calendar', '/buoi-hop/lich'],
  ['permit', '/buoi-hop/truc-tuyen'],
  ['members', '/dang-vien'],
  ['above', '/thong-bao/cap-tren'],
  ['nhap', '/dang-vien/nhap'],
  ['phien-moi', '/buoi-hop/moi'],
]);

export function movedTo(
  cell: string,
  part: string,
  reader: { leads: boolean; administers: boolean },
): string {
  if (reader.leads) return PARTS.get(part) ?? '/buoi-hop';
  if (!reader.administers) return '/buoi-hop';
  return `/quan-tri/chi-bo/${encodeURIComponent(cell)}${part === 'nhap' ? '/nhap' : ''}`;
}
