/** The exchanges in which this device is unlocked for a passkey. */
import { ApiError, get, post } from '$lib/api/client';
import type { Me } from '$lib/api/types';
import { getCredential } from '$lib/browser/passkey';
import { texts } from '$lib/i18n';
import { entry } from '$texts/vi/entry';
import { noteUnlock } from './device-memory';

const t = texts(entry);
const STALE_MS = 4 * 60_000; // the server waits five minutes for an answer

/** A server's question, asked ahead because Safari opens the lock only at once after a press. */
export class QuestionAhead<Question> {
  #question!: Promise<Question>;
  #askedAt = 0;

  constructor(
    private readonly ask: () => Promise<Question>,
    private readonly onerror: (error: unknown) => void = () => {},
  ) {
    this.#renew();
  }

  /** Runs `answer` with a fresh question. A question works once, so a failure asks anew. */
  async use<Result>(answer: (question: Question) => Promise<Result>): Promise<Result> {
    if (Date.now() - this.#askedAt > STALE_MS) this.#renew();
    try {
      return await answer(await this.#question);
    } catch (error) {
      this.#renew();
      throw error;
    }
  }

  #renew() {
    this.#askedAt = Date.now();
    this.#question = this.ask();
    this.#question.catch(this.onerror);
  }
}

/**
 * Returns a function that signs in with a passkey alone, or with it and a first password.
 * With `accountId`, the server refuses any other account's passkey.
 */
export function prepareUnlockAlone(accountId?: string): (newPassword?: string) => Promise<Me> {
  const question = new QuestionAhead(() => post('/api/sign-in/passkey-alone/question'));
  return (newPassword) =>
    question.use(async (asked) => {
      await post('/api/sign-in/passkey-alone', {
        credential: await getCredential(asked),
        challenge: asked.challenge,
        new_password: newPassword,
        account_id: accountId,
      });
      const me = await get('/api/me');
      noteUnlock(me);
      return me;
    });
}

/** A browser does not tell a cancelled prompt from a device that has no such passkey. */
export function describeUnlockFailure(error: unknown): string {
  if (error instanceof ApiError) return error.message;
  const known = error instanceof DOMException && error.name === 'InvalidStateError';
  return t(known ? 'recorded' : 'notUnlocked');
}
