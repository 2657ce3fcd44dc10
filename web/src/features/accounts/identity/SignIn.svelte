<!-- Phone and password, then the second factor. A reload in between comes back to the same step. -->
<script lang="ts">
  import Lazy from '$lib/ui/Lazy.svelte';
  import CodeStep from './CodeStep.svelte';
  import EntryPage from './EntryPage.svelte';
  import PasswordStep from './PasswordStep.svelte';
  import { viaRecoveryCodes } from './recovery-codes';
  import { returnPath } from './return-path';
  import type { FactorKind, FactorStep, Me } from '$lib/api/types';
  import { self } from '$lib/state/me.svelte';
  import { go } from '$lib/browser/router.svelte';

  const KEPT = 'factor-step';
  /** Has typed a code: perhaps there is something to offer before they go on. */
  let entering = $state.raw<Me | null>(null);
  let recovered = $state(false);
  let step = $state.raw<FactorStep | null>(recall());

  function recall(): FactorStep | null {
    try {
      return JSON.parse(sessionStorage.getItem(KEPT) ?? 'null') as FactorStep | null;
    } catch {
      return null;
    }
  }

  function keep(next: FactorStep | null) {
    step = next;
    if (next) sessionStorage.setItem(KEPT, JSON.stringify(next));
    else sessionStorage.removeItem(KEPT);
  }

  function typed(me: Me, kind?: FactorKind) {
    recovered = kind === 'recovery';
    entering = me;
    keep(null);
  }

  async function enter(me: Me) {
    let path = returnPath();
    if (path.startsWith('/phien/'))
      path = await import('./onward').then((it) => it.onward(path)).catch(() => path);
    path = viaRecoveryCodes(me, path, !!step?.enrol);
    keep(null);
    entering = null;
    self.take(me);
    go(path, { replace: true });
  }
</script>

<EntryPage>
  <Lazy
    of={() => import('./ExtraSteps.svelte')}
    given={{ step, entering, recovered, onback: () => keep(null), onenter: enter }}
  />
  {#if !step && !entering}
    <PasswordStep onstep={keep} onenter={enter} />
  {:else if step && !step.enrol}
    <CodeStep {step} onback={() => keep(null)} onenter={typed} />
  {/if}
</EntryPage>
