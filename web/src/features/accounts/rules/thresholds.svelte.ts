/** The kinds of decision and their thresholds, from the rules in force. */
import { get } from '$lib/api/client';
import type { RulesInForce } from '$lib/api/types';
import { Resource } from '$lib/state/resource.svelte';

interface Decision {
  kind: string;
  /** `more_than_half`, `at_least_two_thirds` */
  threshold: string;
  secret: boolean;
  note: string;
  /** Nobody has shown the rule's own words yet: an officer must confirm it. */
  uncertain: boolean;
}

export function decisionsOf(rules: RulesInForce): Decision[] {
  const found = new Map<string, Decision>();
  for (const rule of rules.rules) {
    const match = /^decision\.(\w+)\.(threshold|ballot)$/.exec(rule.key);
    if (!match) continue;
    const kind = match[1]!;
    const decision = found.get(kind) ?? {
      kind,
      threshold: '',
      secret: false,
      note: '',
      uncertain: false,
    };
    if (match[2] === 'threshold') {
      decision.threshold = rule.value;
      decision.note = rule.note;
      decision.uncertain = rule.unconfirmed;
    } else decision.secret = rule.value !== 'open';
    found.set(kind, decision);
  }
  return [...found.values()];
}

class Thresholds {
  readonly #rules = new Resource(() => get('/api/rules'));
  readonly decisions = $derived(this.#rules.value ? decisionsOf(this.#rules.value) : []);
  #requested = false;

  get error(): string {
    return this.#rules.error;
  }

  /** Once for all pages, and again after a failure. Until then screens show less, nothing wrong. */
  load() {
    if (this.#requested) return;
    this.#requested = true;
    void this.#rules.reload().then(() => (this.#requested = !this.error));
  }

  /** As the rule set writes it; empty while unknown or not set. */
  valueOf(key: string): string {
    return this.#rules.value?.rules.find((rule) => rule.key === key)?.value ?? '';
  }

  of(kind: string): Decision | undefined {
    return this.decisions.find((decision) => decision.kind === kind);
  }
}

export const thresholds = new Thresholds();
