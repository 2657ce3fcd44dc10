/** Vietnamese without marks and case, for searching: "na lua" finds "Nà Lúa". */
export const foldText = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/\p{Mn}/gu, '')
    .replace(/đ/gi, 'd')
    .toLowerCase();

const spaced = (text: string): string => foldText(text).replace(/\s+/g, ' ').trim();

/** Whether `text` has what was typed, however it is spaced. */
export const matchesText = (text: string, typed: string): boolean =>
  spaced(text).includes(spaced(typed));
