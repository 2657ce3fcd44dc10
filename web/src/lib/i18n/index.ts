/** Typed message catalogues: one object of sentences per area, parameters written `{name}`. */
import type { choosePlurals } from './plurals';

declare global {
  /** Set by scripts/english.js, only for a reader who chose English. */
  var english: { plurals: typeof choosePlurals } | undefined;
}

type ParamsOf<S extends string> = S extends `${string}{${infer P}}${infer Rest}`
  ? P | ParamsOf<Rest>
  : never;

export type Value = string | number;
type Catalogue = Readonly<Record<string, string>>;

type Arguments<S extends string> = [ParamsOf<S>] extends [never]
  ? []
  : [params: Record<ParamsOf<S>, Value>];

type Texts<C extends Catalogue> = <K extends keyof C & string>(
  key: K,
  ...params: Arguments<C[K]>
) => string;

/**
 * `say('chờ thứ {place}', { place: 2 })`. A parameter that is missing stays visible in braces; one
 * that ends a sentence itself, as what somebody typed may, gets no second stop.
 */
export function interpolate(sentence: string, params: Record<string, Value> = {}): string {
  const template = globalThis.english?.plurals(sentence, params) ?? sentence;
  return template.replace(/\{(\w+)\}(\.?)/g, (whole, name: string, stop: string) => {
    if (!(name in params)) return whole;
    const words = String(params[name]);
    return /[.!?…]$/.test(words) ? words : words + stop;
  });
}

export function texts<const C extends Catalogue>(catalogue: C): Texts<C> {
  return (key, ...params) => interpolate(catalogue[key] ?? key, params[0]);
}

/** For codes that come from the server and may be newer than this page. */
export function lookUp(catalogue: Catalogue, key: string, params?: Record<string, Value>) {
  const sentence = catalogue[key];
  return sentence === undefined ? undefined : interpolate(sentence, params);
}
