/**
 * A return and its answer part by part, within the one text that is signed and logged: a line that
 * begins with `[Biên bản]` opens that part. Any version of the other side can read it.
 */
export interface Section {
  name: string;
  text: string;
}

export function joinSections(general: string, sections: readonly Section[]): string {
  const written = sections.filter(({ text }) => text.trim());
  return [general.trim(), ...written.map(({ name, text }) => `[${name}] ${text.trim()}`)]
    .filter(Boolean)
    .join('\n');
}

export function splitSections(note: string): { general: string; sections: Section[] } {
  const [general = '', ...rest] = note.split(/^\[([^\]\n]{1,40})\] /m).map((one) => one.trim());
  const sections = rest.flatMap((name, i) => (i % 2 ? [] : [{ name, text: rest[i + 1] ?? '' }]));
  return { general, sections };
}
