<!-- Who it is, then the second factor. A reload in between comes back to the same step. -->
<script lang="ts">
  import Lazy from '$lib/ui/Lazy.svelte';
  import CodeStep from './CodeStep.svelte';
  import EntryPage from './EntryPage.svelte';
  import PasswordStep from './PasswordStep.svelte';
  import { keepStep, keptStep } from './kept-step';
  import { remembered } from './remembered';
  import type { FactorKind, FactorStep, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { signIn } from '$texts/vi/sign-in';

  /** Is signed in: perhaps there is something to offer before they go on. */
  let entering = $state.raw<{ me: Me; typed?: FactorKind } | null>(null);
  let step = $state.raw(keptStep());
  /** The page only shows the way out of an in-app browser. */
  let leaving = $state(false);

  function onstep(next: FactorStep | null) {
    step = next;
    keepStep(next);
  }

  function onenter(me: Me, typed?: FactorKind) {
    entering = { me, typed };
  }

  function onleaving(now: boolean) {
    leaving = now;
  }
</script>

{#snippet entered()}<p role="status">{texts(signIn)('entered')}</p>{/snippet}

<EntryPage>
  <Lazy
    of={() => import('./ExtraSteps.svelte')}
    given={{ step, entering, entered, onstep, onenter, onleaving }}
  >
    {#if entering}{@render entered()}{/if}
  </Lazy>
  {#if !leaving && !entering}
    {#if step}
      {#if !step.enrol}
        {#key step}<CodeStep {step} {onenter} />{/key}
      {/if}
    {:else if !remembered()}
      <PasswordStep {onstep} {onenter} />
    {/if}
  {/if}
</EntryPage>
