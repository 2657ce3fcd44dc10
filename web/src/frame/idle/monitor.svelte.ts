/** Reports activity to the server, which decides on the idle lock for all tabs of a sign-in. */
import { errorCode, get, post, traffic } from '$lib/api/client';
import { self } from '$lib/state/me.svelte';
import { openSessions } from '$features/session/protocol/open-sessions';
import { isRunning } from '$features/session/sessions';

const REPORT_MS = 30_000;
/** Shortly before the lock and during it, to learn what happened in other tabs. */
const SOON_MS = 4000;
const DAY_SECONDS = 86_400;
/** Not `scroll` or `focus`, which a page also causes by itself. */
const INPUTS = ['pointerdown', 'pointermove', 'click', 'keydown', 'input', 'wheel'];

/** Whether a session, a playback or a file transfer is running. */
function inUse(): boolean {
  const media = [...document.querySelectorAll<HTMLMediaElement>('audio[src], video[src]')];
  return (
    traffic.files > 0 ||
    !!document.querySelector('[data-in-use=true]') ||
    media.some((element) => !element.paused && !element.error) ||
    [...openSessions].some(({ view }) => view && isRunning(view))
  );
}

export class IdleMonitor {
  locked = $state(false);
  /** The server has answered at least once. */
  known = $state(false);

  /** On the wall clock, which unlike timers goes on while the computer sleeps. */
  #deadline = Infinity;
  #activeAt = 0;
  #reportedActivity = 0;
  #askedAt = 0;
  #asked = 0;
  #answered = 0;

  /** Returns the function that stops it. */
  start(): () => void {
    const timer = setInterval(this.#tick, 1000);
    for (const type of INPUTS) addEventListener(type, this.#note, { capture: true, passive: true });
    document.addEventListener('visibilitychange', this.#tick);
    return () => {
      clearInterval(timer);
      for (const type of INPUTS) removeEventListener(type, this.#note, { capture: true });
      document.removeEventListener('visibilitychange', this.#tick);
    };
  }

  /** Sends unreported activity and takes the server's state. Never rejects. */
  async report() {
    const number = ++this.#asked;
    const activeAt = this.#activeAt;
    const sentAt = (this.#askedAt = Date.now());
    const idle = Math.min(DAY_SECONDS, Math.max(0, Math.floor((sentAt - activeAt) / 1000)));
    try {
      const { seconds_left: left } = await post('/api/me/activity', {
        idle_seconds: activeAt === this.#reportedActivity ? null : idle,
      });
      if (number < this.#answered) return;
      this.#answered = number;
      this.#reportedActivity = activeAt;
      this.#deadline = sentAt + (left ?? Infinity) * 1000;
      this.locked = left === 0 || Date.now() >= this.#deadline;
      this.known = true;
    } catch (error) {
      if (errorCode(error) === 'wrong_csrf') await refreshUser();
    }
  }

  #note = () => {
    if (!this.locked && Date.now() < this.#deadline) this.#activeAt = Date.now();
  };

  #tick = () => {
    const now = Date.now();
    if (now >= this.#deadline) this.locked = true;
    if (inUse()) this.#note();
    const waited = Math.abs(now - this.#askedAt);
    const resumed = this.#activeAt - this.#reportedActivity > REPORT_MS;
    const urgent = this.locked ? !document.hidden : resumed || this.#deadline - now < REPORT_MS;
    const lastChance = !this.locked && this.#deadline - now < SOON_MS;
    if (lastChance || waited >= (urgent ? SOON_MS : REPORT_MS)) void this.report();
  };
}

/** Takes over what another tab did: a used code, or a new sign-in. Another person gets a new page. */
export async function refreshUser() {
  const me = await get('/api/me').catch(() => null);
  if (!me || !self.me) return;
  if (me.account_id === self.me.account_id) self.take(me);
  else location.replace('/');
}
