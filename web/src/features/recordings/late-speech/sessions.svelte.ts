/** The sessions of which this device keeps sound. Every page loads this, and no more without need. */
import type { KeptSpeech } from './kept.svelte';

const PREFIX = 'chibo-speech/';

export const cacheName = (account: string, session: string) => `${PREFIX}${account}/${session}`;

class SpeechSessions {
  all = $state.raw<KeptSpeech[]>([]);

  /** Takes up what `account` left at an earlier visit, and erases what others left or is too old. */
  async visit(account: string | undefined) {
    this.#close((kept) => kept.account !== account);
    for (const name of await cacheNames()) {
      const [, owner = '', session = ''] = name.split('/');
      const { keptSpeech, eraseExpired } = await import('./kept.svelte');
      if (owner === account) keptSpeech(owner, session);
      else if (account) await caches.delete(name);
      // A sign-in that has only run out may be renewed in time.
      else await eraseExpired(name);
    }
  }

  async eraseAll() {
    await Promise.all(this.#close(() => true).map((kept) => kept.erase()));
    for (const name of await cacheNames()) await caches.delete(name);
  }

  #close(which: (kept: KeptSpeech) => boolean): KeptSpeech[] {
    const closed = this.all.filter(which);
    for (const kept of closed) kept.close();
    this.all = this.all.filter((kept) => !which(kept));
    return closed;
  }
}

async function cacheNames(): Promise<string[]> {
  const names = await globalThis.caches?.keys().catch(() => []);
  return names?.filter((name) => name.startsWith(PREFIX)) ?? [];
}

export const speechSessions = new SpeechSessions();
