/** Holds the media state machine's current state for the pages, and passes its commands on. */
import { INITIAL, step, type Command, type Condition, type MediaEvent } from './machine';

export class MediaStore {
  state = $state.raw(INITIAL);
  /**
   * The same state, not reactive. An effect that dispatches must not come to depend on the state,
   * and Svelte gives an effect's teardown outdated values.
   */
  #latest = INITIAL;

  constructor(private readonly run: (command: Command) => void) {}

  dispatch(event: MediaEvent) {
    const { state, commands } = step(this.#latest, event);
    this.state = this.#latest = state;
    commands.forEach(this.run);
  }

  set(name: Condition, on: boolean) {
    this.dispatch({ type: 'condition', name, on });
  }
}
