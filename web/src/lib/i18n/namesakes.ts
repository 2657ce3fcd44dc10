/** Tells namesakes apart outside a session, as `namesake_labels` in server/base/names.py. */

interface Listed {
  id: string;
  name: string;
  phone: string;
}

/** The name, with the end of the number if another of `people` bears it: `Lò Văn Em (0142)` */
export function nameAmong({ id, name, phone }: Listed, people: readonly Listed[]): string {
  const namesakes = people.filter(
    (other) => other.id !== id && other.name.toLowerCase() === name.toLowerCase(),
  );
  if (!namesakes.length || !phone) return name;
  const ending = phone.slice(-4);
  return `${name} (${namesakes.some((other) => other.phone.endsWith(ending)) ? phone : ending})`;
}
