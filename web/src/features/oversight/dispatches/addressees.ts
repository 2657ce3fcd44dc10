/** Whom an officer can address: whole bodies below their own, and single cells. */
import type { components } from '$lib/api/schema';
import { texts } from '$lib/i18n';
import { dispatches } from '$texts/vi/dispatches';
import { cellPath } from '../desk/measures';

type Addressees = components['schemas']['Addressees'];

/** Permits and notices to members do not go to a committee on another installation. */
export const onlyCells = (known: Addressees): Addressees => ({
  ...known,
  cells: known.cells.filter((one) => one.cell_id),
});

export const choicesOf = ({ cells, bodies = [] }: Addressees) => [
  ...bodies.map(({ id, name, cells: n }) => ({
    value: id,
    label: texts(dispatches)('send.body', { name, n }),
  })),
  ...cells.map((one) => ({ value: cellPath(one), label: one.name ?? '' })),
];

/** `chosen` has values of `choicesOf`, or is null for all. */
export const addressed = ({ cells, bodies = [] }: Addressees, chosen: string[] | null) => ({
  cells: cells.filter((one) => !chosen || chosen.includes(cellPath(one))),
  bodies: bodies.map((one) => one.id).filter((id) => !chosen || chosen.includes(id)),
});

export const countCells = ({ cells, bodies = [] }: Addressees) =>
  bodies.reduce((sum, one) => sum + one.cells, cells.filter((one) => one.cell_id).length);
