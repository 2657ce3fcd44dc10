/** A user's action that talks to the server: whether it is busy, why it failed, and step-up. */
import { untrack } from 'svelte';
import { errorCode, errorMessage, needsStepUp } from '../api/client';

interface Options {
  /**
   * When the server asks for a fresh second factor: `true` keeps the retry in `awaitingStepUp`
   * for a `<StepUp>` prompt, and a function is handed the retry. Otherwise it is an error.
   */
  stepUp?: true | ((retry: () => void) => void);
  /** The message for a failure; `errorMessage` by default. */
  describe?: (error: unknown) => string;
  /** A run may begin while another is under way; by default it is ignored. */
  concurrent?: true;
}

export class Action {
  /** The name of the run under way, for pages with several buttons. */
  running = $state('');
  /** The message to show. Forms also write their own validation messages here. */
  error = $state('');
  /** The server's code for the last run's failure. */
  code = $state('');
  /** What is retried once the second factor has been given. */
  awaitingStepUp = $state.raw<(() => void) | null>(null);

  constructor(private readonly options: Options = {}) {}

  get busy(): boolean {
    return this.running !== '';
  }

  /** Never rejects; resolves to whether `work` succeeded. */
  async run(work: () => Promise<unknown>, name = 'action'): Promise<boolean> {
    const { stepUp, describe = errorMessage, concurrent } = this.options;
    if (!concurrent && untrack(() => this.busy)) return false;
    this.running = name;
    this.error = this.code = '';
    try {
      await work();
      return true;
    } catch (error) {
      const retry = () => void this.run(work, name);
      this.code = errorCode(error);
      if (!stepUp || !needsStepUp(error)) this.error = describe(error);
      else if (stepUp === true) this.awaitingStepUp = retry;
      else stepUp(retry);
      return false;
    } finally {
      this.running = '';
    }
  }

  /** Retries what waited for the second factor. */
  resume() {
    const retry = this.awaitingStepUp;
    this.awaitingStepUp = null;
    retry?.();
  }
}
