/** A slip, and a voter's marks on it. */

export interface Slip {
  form: 'question' | 'election' | 'classes';
  names: readonly string[];
  seats: number;
}

/** For each row the column chosen, or null. With more names than seats, 0 keeps and null strikes. */
export type Marks = readonly (number | null)[];

export const hasSurplus = ({ form, names, seats }: Slip): boolean =>
  form === 'election' && names.length > seats;
