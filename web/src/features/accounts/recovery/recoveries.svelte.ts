/** The recoveries that the reader has asked for or may decide, kept up to date. */
import { get, post } from '$lib/api/client';
import type { Recovery } from '$lib/api/types';
import { Action } from '$lib/state/action.svelte';
import { resource } from '$lib/state/resource.svelte';

const POLL_MS = 3000;

/** Create it while a component is being made: polling ends with that component. */
export class Recoveries {
  readonly action = new Action({ stepUp: true });
  readonly #listed = resource(() => get('/api/me/recoveries'));
  readonly all = $derived(this.#listed.value?.recoveries ?? []);
  readonly waiting = $derived(this.all.filter((request) => request.state === 'verified'));
  readonly toDecide = $derived(this.waiting.filter((request) => !request.own));
  readonly own = $derived(this.all.filter((request) => request.own));

  constructor(pollMs = POLL_MS) {
    this.#listed.poll(pollMs);
  }

  get loaded(): boolean {
    return !!this.#listed.value;
  }

  get error(): string {
    return this.action.error || this.#listed.outage;
  }

  find(id: string): Recovery | undefined {
    return this.all.find((request) => request.id === id);
  }

  /** Whoever asked withdraws the request by refusing it. */
  decide({ id }: Recovery, approve: boolean, then?: () => void): Promise<boolean> {
    return this.action.run(async () => {
      this.#listed.value = await post(`/api/me/recoveries/${id}`, { approve });
      then?.();
    });
  }
}
