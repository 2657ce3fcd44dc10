/** The cell at hand: the reader's own, or the one chosen in the account menu. */
import type { Me } from '../api/types';
import { self } from './me.svelte';
import { Remembered } from './remembered.svelte';

interface OwnCell {
  id: string;
  name: string;
  role: 'secretary' | 'deputy' | 'member';
}

/** The cells that a person belongs to or leads, their own first. */
export function cellsOf(me: Me | null): OwnCell[] {
  const found = new Map<string, OwnCell>();
  if (me?.member_id && me.cell_id) {
    found.set(me.cell_id, { id: me.cell_id, name: me.cell_name ?? '', role: 'member' });
  }
  for (const office of ['deputy', 'secretary'] as const) {
    for (const { role, cell_id: id, cell_name: name } of me?.roles ?? []) {
      if (role === office && id) found.set(id, { id, name: name ?? '', role });
    }
  }
  return [...found.values()];
}

class CellAtHand {
  #chosen = new Remembered('chibo.cell', '');
  readonly all = $derived(cellsOf(self.me));
  readonly #one = $derived(this.all.find((one) => one.id === this.#chosen.value) ?? this.all[0]);
  /** Empty for somebody who is in no cell. */
  readonly id = $derived(this.#one?.id ?? '');
  readonly name = $derived(this.#one?.name ?? '');
  /** The reader is its secretary or deputy. */
  readonly leads = $derived(!!this.#one && this.#one.role !== 'member');

  /** What comes from a cell that the reader cannot change to is listed with this one's. */
  lists(id: string): boolean {
    return id === this.id || !this.all.some((one) => one.id === id);
  }

  /** False, and nothing changes, for a cell that is not the reader's. */
  choose(id: string): boolean {
    const own = this.all.some((one) => one.id === id);
    if (own) this.#chosen.value = id;
    return own;
  }
}

export const cell = new CellAtHand();
