/** What was chosen on this device, push messages and offline reading, kept in step with the server. */
import { get, post } from '$lib/api/client';
import { Remembered } from '$lib/state/remembered.svelte';
import { startWorker } from './install.svelte';
import { deleteKept, downloadKept, readKept, type Kept } from './kept';
import { addressOf, currentSubscription, isFor, subscribe, unsubscribe } from './push';

interface Choice {
  /** Lets the device ask, without a sign-in, whether it was revoked. */
  key: string;
  /** The subscription that the server has; empty without push. */
  endpoint: string;
  offline: boolean;
}

const STORED = 'app';
const NOTHING: Choice = { key: '', endpoint: '', offline: false };
const newKey = () =>
  [...crypto.getRandomValues(new Uint8Array(32))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');

class Device {
  kept = $state.raw<Kept | null>(null);

  #stored = $state.raw(new Remembered(STORED, NOTHING));
  #work: Promise<unknown> = Promise.resolve();

  constructor() {
    addEventListener('storage', () => (this.#stored = new Remembered(STORED, NOTHING)));
  }

  get push() {
    return this.#stored.value.endpoint !== '';
  }

  get offline() {
    return this.#stored.value.offline;
  }

  /** With the server's key to begin, with null to end. */
  setPush = (serverKey: string | null) =>
    this.#inTurn(async () => {
      await this.#tell(serverKey ? await subscribe(serverKey) : null, this.offline);
      if (!serverKey) await unsubscribe();
    });

  async setOffline(offline: boolean) {
    await this.#inTurn(async () => {
      if (offline) await startWorker();
      await this.#tell(this.push ? await currentSubscription() : null, offline);
      if (!offline) await deleteKept();
    });
    await this.#download();
  }

  /** Deletes what has expired or was taken back. With a sign-in, fetches what is new. */
  async refresh(signedIn: boolean) {
    if (!this.#stored.value.key) return;
    await this.#inTurn(async () => {
      const { key } = this.#stored.value;
      if (!key) return;
      this.kept = await readKept();
      const state = await post('/api/app/check', { key });
      if (!state.known) return this.forget();
      this.kept = await readKept(state.valid ?? []);
      if (signedIn && this.push) await this.#renewPush(!!state.push);
    });
    if (signedIn) await this.#download();
  }

  /** At sign-out and revocation. Needs no connection. */
  async forget() {
    if (!this.#stored.value.key) return;
    this.#stored.forget();
    this.kept = null;
    await deleteKept();
    await unsubscribe().catch(() => {});
  }

  async #download() {
    if (this.offline) await downloadKept(() => this.offline);
    this.kept = await readKept();
  }

  /** Browsers and their services replace a subscription at will. */
  async #renewPush(serverHasIt: boolean) {
    const [{ push_key }, current] = await Promise.all([get('/api/me/app'), currentSubscription()]);
    if (!push_key) return;
    if (Notification.permission !== 'granted') return this.#tell(null, this.offline);
    const same = current?.endpoint === this.#stored.value.endpoint && isFor(current, push_key);
    if (!same || !serverHasIt) await this.#tell(await subscribe(push_key), this.offline);
  }

  async #tell(subscription: PushSubscription | null, offline: boolean) {
    const key = this.#stored.value.key || newKey();
    await post('/api/me/app', { key, push: subscription && addressOf(subscription), offline });
    const endpoint = subscription?.endpoint ?? '';
    this.#stored.value = endpoint || offline ? { key, endpoint, offline } : NOTHING;
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#work.then(work);
    this.#work = done.catch(() => {});
    return done;
  }
}

export const device = new Device();
