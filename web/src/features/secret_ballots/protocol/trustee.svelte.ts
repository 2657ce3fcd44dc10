/** A board member's phone during one stage of one box. Made anew, it carries on from its storage. */
import { Action } from '$lib/state/action.svelte';
import { ApiError, get, post } from '$lib/api/client';
import { boxUrl, fetchBox, type Requested } from './check';
import { preload } from './client';
import type { Live } from './entries';
import { PartElsewhere, answerRound, placeOf } from './key-rounds';
import { addUpBox, decryptOnce, sendShare, type Sum } from './opening';
import { readPart } from './parts';
import { Untrusted } from './trust';

const POLL_MS = 700;
const RETRY_MS = 1000;
/** A refusal may only mean that another tab or trustee was faster or slower. */
const REFUSALS = 3;

const pause = (ms: number) => new Promise((resume) => setTimeout(resume, ms));

export class BoardPhone {
  /** The member's part is not on this device. */
  elsewhere = $state(false);
  /** After the close: the part is here, and has not been used. */
  holds = $state(false);
  /** After the close, once the ballots are checked and added up. */
  sum = $state.raw<Sum | null>(null);
  progress = $state(0);
  /** The member has pressed, now or before a reload. */
  decrypted = $state(false);
  readonly action: Action;

  #stopped = false;

  constructor(
    private readonly live: Live,
    private readonly motion: string,
    private readonly box: string,
    private readonly stage: string,
    onfactor?: (retry: () => void) => void,
  ) {
    this.action = new Action({ stepUp: onfactor });
  }

  /** Does all that needs no press. */
  start = () =>
    this.#run(async () => {
      if (this.stage === 'keying') return this.#makeKey();
      const part = await readPart(placeOf(this.live, this.box));
      if (!part?.share && !part?.rounds?.signed) throw new PartElsewhere();
      if (this.stage !== 'closed') return;
      this.decrypted = !!part.share;
      if (part.share) {
        return this.#insisting(async () => sendShare(this.live, await this.#requested()));
      }
      this.holds = true;
      await this.#insisting(async () => {
        this.sum = await addUpBox(this.live, this.motion, (done) => (this.progress = done));
      });
    });

  /** *Mở hòm phiếu*. */
  open = () =>
    this.#run(async () => {
      const { sum } = this;
      if (!sum) return;
      await decryptOnce(this.live, sum);
      this.decrypted = true;
      await this.#insisting(() => sendShare(this.live, sum.requested));
    });

  /** Takes back another device's word that the member's part is lost, if it is here. */
  async claimPart() {
    const part = await readPart(placeOf(this.live, this.box));
    if (part && !this.elsewhere) await this.#report(true);
  }

  stop() {
    this.#stopped = true;
  }

  #run(work: () => Promise<unknown>) {
    return this.action.run(() =>
      work().catch(async (error: unknown) => {
        if (!(error instanceof PartElsewhere)) throw error;
        this.elsewhere = true;
        await this.#report(false);
      }),
    );
  }

  /** The chair sees who cannot open the box. */
  #report(held: boolean) {
    return this.#insisting(() => post(`${boxUrl(this.live, this.box)}/part`, { held }));
  }

  async #requested(): Promise<Requested> {
    return (await fetchBox(this.live, this.motion)).requested;
  }

  #makeKey() {
    preload();
    return this.#insisting(async () => {
      const { requested, status: first } = await fetchBox(this.live, this.motion);
      const me = this.live.view?.me ?? '';
      let status = first;
      while (!this.#stopped && requested.box === this.box && requested.board.includes(me)) {
        const next = await answerRound(this.live, requested, status);
        const signed = status.round === 'signature' && next;
        if (signed || status.round === 'done') return;
        if (next && next.round !== status.round) status = next;
        else status = await pause(POLL_MS).then(() => get(boxUrl(this.live, this.box)));
      }
    });
  }

  /** Repeats for as long as the connection fails, or the cell's own share is not there yet. */
  async #insisting(work: () => Promise<unknown>) {
    let refusals = 0;
    while (!this.#stopped) {
      try {
        return void (await work());
      } catch (error) {
        if (!(error instanceof ApiError) || error instanceof Untrusted) throw error;
        const passing = error.retryable || error.code === 'box_share_early';
        if (!passing && ++refusals === REFUSALS) throw error;
        await pause(RETRY_MS);
      }
    }
  }
}
