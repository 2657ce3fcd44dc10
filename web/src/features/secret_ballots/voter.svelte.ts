/** One member's part in one secret vote: which screen is open, their receipt, and its check. */
import { untrack } from 'svelte';
import type { Motion } from '$lib/api/types';
import { Remembered } from '$lib/state/remembered.svelte';
import { resource, type Resource } from '$lib/state/resource.svelte';
import { countedBallots } from './protocol/check';
import { acknowledged, ownBallot, type OwnBallot } from './protocol/own-ballot';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { receiptOf, type Receipt } from '$features/session/protocol/receipts';
import type { Cast } from '$features/session/protocol/signed-commands';

export type Boxed = Motion & {
  box: NonNullable<Motion['box']>;
  paper: NonNullable<Motion['paper']>;
};

export const boxed = (motion: Motion | null | undefined): motion is Boxed => !!motion?.box;

export type Doubt = Exclude<OwnBallot, 'counted' | 'none'> | 'untrusted';

const CHECK_AGAIN_MS = 5000;

/** Make it while a component is being made. */
export class Voter {
  /** The vote ended while the slip was open. */
  interrupted = $state(false);
  /** Its owner's answer to a doubt. */
  readonly answer: Remembered<'' | 'objected' | 'mine'>;

  /** A reload opens the slip again, empty. */
  readonly #screen: Remembered<'' | 'slip' | 'receipt' | 'closed'>;
  #receipt = $state.raw<Receipt | undefined>();
  #loaded = $state(false);
  readonly #counted: Resource<Map<string, string>>;

  constructor(
    readonly live: LiveSession,
    private readonly current: () => Boxed,
  ) {
    const { id, attempt } = current();
    const place = `${live.account}/${live.session}/${id}/${attempt}`;
    this.#screen = new Remembered(`slip:${place}`, '', 'tab');
    this.answer = new Remembered(`slip-answer:${place}`, '');

    // A ballot that this page does not know may be another tab's, which stores its answer soon.
    const unknownAt = $derived.by(() => {
      const { my_ballot } = this.motion.box;
      return !!my_ballot && my_ballot !== this.#receipt?.encrypted?.hash && live.view?.head.seq;
    });
    // The outbox writes each answer into the stored receipt, also one that comes after a reload.
    $effect(() => {
      void unknownAt;
      const { pending, resumed } = live.outbox;
      let latest = true;
      void receiptOf(live.account, live.session, { id, attempt })
        .catch(() => this.#receipt)
        .then((kept) => {
          if (!latest || !resumed) return;
          const sent = pending.some((item) => item.command_id === kept?.command_id);
          if (kept?.ack || kept?.refused || sent) this.#receipt = kept;
          this.#loaded = true;
        });
      return () => (latest = false);
    });

    const open = $derived(this.motion.state === 'open');
    $effect(() => {
      if (open || this.#screen.value !== 'slip') return;
      this.interrupted = true;
      this.#screen.value = 'receipt';
    });

    // A ballot sent just before a reload, or from another device, ends the marking here.
    const newest = $derived(this.motion.box.my_ballot);
    let known = current().box.my_ballot;
    $effect(() => {
      const other = newest !== known && newest !== this.#receipt?.encrypted?.hash;
      known = newest;
      if (this.#screen.value === 'slip' && (other || this.sending)) this.read();
    });

    const due = $derived(this.closed && (this.atHand || !!this.#receipt));
    this.#counted = resource(() => (due ? untrack(() => countedBallots(live, id)) : null));
    this.#counted.poll(() => !!this.#counted.error && CHECK_AGAIN_MS);
  }

  get motion(): Boxed {
    return this.current();
  }

  get atHand(): boolean {
    return this.live.view?.motion?.id === this.motion.id;
  }

  get closed(): boolean {
    return this.motion.state === 'closed' || this.motion.state === 'announced';
  }

  get receipt(): Receipt | undefined {
    return this.#receipt;
  }

  /** This device's last ballot awaits its answer. */
  get sending(): boolean {
    return !!this.#receipt && !this.#receipt.ack && !this.#receipt.refused;
  }

  /** The vote ended without the last ballot that this device tried to send. */
  get lost(): boolean {
    const last = this.#receipt;
    return this.closed && !!last && !last.ack && last.encrypted?.hash !== this.motion.box.my_ballot;
  }

  /** The server has a ballot of this member, from this device or another. */
  get voted(): boolean {
    return !!(this.motion.box.my_ballot ?? acknowledged(this.#receipt));
  }

  /** A ballot names the one before it, so none is made while one is on its way. */
  get mayVote(): boolean {
    const open = this.motion.state === 'open' && this.#loaded;
    return open && !this.sending && this.live.may('show-slip');
  }

  /** The member has neither voted nor seen the slip here. */
  get due(): boolean {
    return this.mayVote && !this.voted && !this.#screen.value;
  }

  get marking(): boolean {
    return this.#screen.value === 'slip' && this.motion.state === 'open' && !this.sending;
  }

  get reading(): boolean {
    return this.#screen.value === 'receipt' && this.atHand && this.#loaded && !this.#opensBox;
  }

  /** The counting board's sheet comes first, and the receipt must not cover it. */
  get #opensBox(): boolean {
    const { state, box } = this.motion;
    const me = this.live.view?.me ?? '';
    const owed = box.board.includes(me) && !box.opened_by.includes(me);
    return state === 'closed' && box.stage === 'closed' && owed;
  }

  /** After the close: what became of this member's ballot. */
  get own(): OwnBallot | Doubt | 'checking' | 'failed' | null {
    if (!this.closed) return null;
    const counted = this.#counted.value;
    if (this.#counted.code === 'box_untrusted') return 'untrusted';
    if (!counted || !this.#loaded) return this.#counted.error ? 'failed' : 'checking';
    return ownBallot(this.#receipt, counted.get(this.live.view?.me ?? ''));
  }

  get doubt(): Doubt | null {
    const { own } = this;
    if (own === 'other' || own === 'elsewhere') return this.answer.value === 'mine' ? null : own;
    return own === 'missing' || own === 'untrusted' ? own : null;
  }

  mark() {
    this.#screen.value = this.mayVote ? 'slip' : 'receipt';
  }

  read() {
    this.#screen.value = 'receipt';
  }

  close() {
    this.#screen.value = 'closed';
    this.interrupted = false;
  }

  cast({ receipt, sent }: Cast) {
    this.#receipt = receipt;
    this.interrupted = false;
    this.read();
    // A refusal is read back from the stored receipt.
    sent.catch(() => {});
  }
}
