/** The signed-in user and the installation, shared by all pages. */
import { get, post, ApiError, useCsrf, whenSignedOut } from '../api/client';
import type { Installation, Me, RoleHeld } from '../api/types';

class Self {
  me = $state.raw<Me | null>(null);
  installation = $state.raw<Installation | null>(null);
  /** The first answer has come: before that nothing is known. */
  known = $state(false);

  constructor() {
    whenSignedOut(() => this.take(null));
  }

  take(me: Me | null) {
    this.me = me;
    useCsrf(me?.csrf ?? '');
    if (me) this.installation = me.installation;
  }

  /** Asks the server; throws only when it could not be reached. */
  async load() {
    try {
      this.take(await get('/api/me'));
    } catch (error) {
      if (!(error instanceof ApiError) || error.retryable) throw error;
      this.take(null);
      this.installation ??= await get('/api/installation');
    }
    this.known = true;
  }

  async signOut() {
    // First, so that what is kept for offline reading goes even without a connection.
    dispatchEvent(new Event('signed-out'));
    await post('/api/sign-out');
    this.take(null);
  }

  has(role: RoleHeld['role'], cell?: string): boolean {
    return !!this.me?.roles.some(
      (held) => held.role === role && (cell === undefined || held.cell_id === cell),
    );
  }

  /** The second factor was proven recently enough for a roll call. */
  fresh(now = Date.now()): boolean {
    const until = this.me?.factor_fresh_until;
    return !!until && new Date(until).getTime() > now;
  }
}

export const self = new Self();
