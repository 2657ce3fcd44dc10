<!-- The choice of a first second factor: a passkey where there is one, else the printed card.
     An authenticator app is for whoever wants one. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { FactorStep, Me } from '$lib/api/types';
  import { hasPlatformAuthenticator } from '$lib/browser/passkey-support';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { entry } from '$texts/vi/entry';
  import CannotGetIn from './CannotGetIn.svelte';
  import TextButton from './TextButton.svelte';

  interface Props {
    step: FactorStep;
    onstep: (step: FactorStep | null) => void;
    onenter: (me: Me) => void;
    onchange: () => void;
  }
  let { step, onstep, onenter, onchange }: Props = $props();
  const e = texts(entry);
  const action = new Action();
  // A cell issues no card to somebody with a role outside it.
  const getsCard = $derived(step.member && !step.administrator && !step.officer);
  let installingApp = $state(false);

  async function lookForCard() {
    const answered = await action.run(async () => {
      const current = await get('/api/sign-in/step');
      if (current.enrol) action.error = e('noCardYet');
      else onstep(current);
    });
    if (!answered && action.code === 'not_signed_in') onstep(null);
  }
</script>

{#if installingApp}
  <Lazy
    of={() => import('./EnrolStep.svelte')}
    given={{ step, onenter, onback: () => (installingApp = false) }}
  />
{:else}
  {#await hasPlatformAuthenticator() then lock}
    {#if lock}
      <Lazy of={() => import('./PasskeyStep.svelte')} given={{ onenter }} />
      <hr class="rule" />
      <h2>{e('otherWays')}</h2>
    {:else}
      <div>
        <h1>{e('firstTitle')}</h1>
        <p class="second">{e('firstLead')}</p>
      </div>
    {/if}
    {#if getsCard}
      <p>{e('askCard')}</p>
      <ErrorText text={action.error} />
      <Button kind={lock ? 'quiet' : 'primary'} wide busy={action.busy} onclick={lookForCard}>
        {e('haveCard')}
      </Button>
    {/if}
    <Button
      kind={lock || getsCard ? 'quiet' : 'primary'}
      wide
      onclick={() => (installingApp = true)}
    >
      {e('wantApp')}
    </Button>
    <CannotGetIn member={step.member} />
    <TextButton onclick={onchange}>{e('changePerson')}</TextButton>
  {/await}
{/if}

<style>
  h2 {
    font-size: 1.125rem;
  }
</style>
