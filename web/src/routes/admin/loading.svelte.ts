/** One answer of the server for a page's part: loading, here, or refused with a sentence. */
import { get, sentence } from '$lib/api/client';

export class Loading<T> {
  value = $state.raw<T | null>(null);
  trouble = $state('');

  constructor(readonly path: string) {}

  load = () => {
    get<T>(this.path).then(
      (answer) => {
        this.value = answer;
        this.trouble = '';
      },
      (error: unknown) => (this.trouble = sentence(error)),
    );
  };

  /** Loads it now, and again while the page is looked at, until what is returned is called. */
  follow(): () => void {
    this.load();
    const timer = setInterval(() => document.hidden || this.load(), 10_000);
    return () => clearInterval(timer);
  }
}
