/** Places texts along the time axis without overlap. A text that has no room is left out. */
import { MINUTE, type Span } from './chart';

export type Label = Span & { text: string };

const TICK_MINUTES = [1, 2, 5, 10, 15, 30, 60, 120, 360, 1440];
const TICK_LETTERS = 9;
const overlap = (a: Span, b: Span) => a.start_ms < b.end_ms && b.start_ms < a.end_ms;

export class Axis {
  /** `letter` is the time that one letter covers. */
  constructor(
    private readonly length: number,
    private readonly letter: number,
  ) {}

  #width = (text: string) => (text.length + 0.4) * this.letter;
  #fits = (span: Span, text: string) => this.#width(text) <= span.end_ms - span.start_ms;
  #from = (start_ms: number, text: string) => ({
    start_ms,
    end_ms: start_ms + this.#width(text),
    text,
  });

  /** Of each list, the first label that is free. Earlier lists take precedence. */
  #place<T extends Label>(choices: T[][]): T[] {
    const placed: T[] = [];
    const free = (label: Label) =>
      label.start_ms >= 0 &&
      Math.floor(label.end_ms) <= this.length &&
      !placed.some((other) => overlap(label, other));
    for (const labels of choices) placed.push(...labels.filter(free).slice(0, 1));
    return placed;
  }

  /** Centred on their moments. Each has its texts from the longest to the shortest. */
  centred(points: { at: number; texts: string[] }[]): Label[] {
    const centre = (at: number, text: string) => {
      const width = this.#width(text);
      return this.#from(Math.max(0, Math.min(at - width / 2, this.length - width)), text);
    };
    return this.#place(points.map(({ at, texts }) => texts.map((text) => centre(at, text))));
  }

  /** Inside their spans, with as many words as fit. */
  inside(spans: Label[]): Label[] {
    return spans.flatMap((span) => {
      const shorter = [...span.text.matchAll(/ /g)].map(({ index }, n) =>
        n ? `${span.text.slice(0, index)}…` : span.text.slice(0, index).replace(/\.$/, ''),
      );
      const text = [span.text, ...shorter.reverse()].find((text) => this.#fits(span, text));
      return text ? [{ ...span, text }] : [];
    });
  }

  /**
   * Inside their spans, in full or `short`. Only where neither fits, next to them with an arrow,
   * and never over a span that is `taken`. `at` is the start of the span.
   */
  beside(spans: (Label & { short?: string })[], taken: Span[]): (Label & { at: number })[] {
    const isClear = (label: Label) => !taken.some((other) => overlap(label, other));
    const pointing = (span: Span, text: string) => [
      this.#from(span.end_ms, `← ${text}`),
      this.#from(span.start_ms - this.#width(`${text} →`) - 1, `${text} →`),
    ];
    const choices = spans.map((span) => {
      const texts = span.short ? [span.text, span.short] : [span.text];
      const inside = texts.filter((text) => this.#fits(span, text));
      return [
        ...inside.map((text) =>
          this.#from((span.start_ms + span.end_ms - this.#width(text)) / 2, text),
        ),
        ...texts.flatMap((text) => pointing(span, text)).filter(isClear),
      ].map((label) => ({ ...label, at: span.start_ms }));
    });
    return this.#place(choices);
  }

  /** Both ends, then the round times of the clock between them. */
  ticks(opened: number): number[] {
    const least = (TICK_LETTERS * this.letter) / MINUTE;
    const step = MINUTE * (TICK_MINUTES.find((minutes) => minutes >= least) ?? least);
    const ticks = [0, this.length];
    for (let at = step - (opened % step); at < this.length; at += step) ticks.push(at);
    return ticks;
  }
}
