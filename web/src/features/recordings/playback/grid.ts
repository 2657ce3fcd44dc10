/** The layout and paging of the player's video grid. */

/** Pixels below which a face is not told from another. */
const NARROWEST = 130;
const LOWEST = 84;
/** Decoded at once, whatever the device says of itself. */
const FEWEST = 5;
const MOST = 15;

interface Grid {
  columns: number;
  /** Pictures on a page. */
  each: number;
  pages: number;
}

/** As large as they can be. Where there are several pages, one place leads to the next. A device
 * decodes two pictures for each of its `cores`. */
export function gridOf(people: number, width: number, height: number, cores: number): Grid {
  const most = Math.min(MOST, Math.max(FEWEST, 2 * (cores || 2)));
  const across = Math.max(2, Math.floor(width / NARROWEST));
  const places = across * Math.max(2, Math.floor(height / LOWEST));
  const each = people <= Math.min(most, places) ? Math.max(1, people) : Math.min(most, places - 1);
  const pages = Math.max(1, Math.ceil(people / each));
  const shown = pages > 1 ? each + 1 : each;
  let columns = 1;
  let largest = 0;
  for (let n = 1; n <= Math.min(shown, across); n++) {
    const size = Math.min(width / n, ((height / Math.ceil(shown / n)) * 16) / 9);
    if (size > largest) [columns, largest] = [n, size];
  }
  return { columns, each, pages };
}
