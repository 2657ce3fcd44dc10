<!-- The choice of a first second factor: a passkey where there is one, else the printed card.
     An authenticator app is for whoever wants one. -->
<script lang="ts">
  import Lazy from '$lib/ui/Lazy.svelte';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Key from '@lucide/svelte/icons/key-round';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import Button from '$lib/ui/Button.svelte';
  import type { FactorStep, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { hasPlatformAuthenticator } from '$lib/browser/passkey-support';
  import { entry } from '$texts/vi/entry';
  import { signIn } from '$texts/vi/sign-in';
  import CodeStep from './CodeStep.svelte';
  import Helper from './Helper.svelte';

  interface Props {
    step: FactorStep;
    onback: () => void;
    onenter: (me: Me) => void;
  }
  let { step, onback, onenter }: Props = $props();
  const t = texts(signIn);
  const e = texts(entry);
  let way = $state<'card' | 'totp' | null>(null);
  const byCard = $derived<FactorStep>({
    ...step,
    enrol: false,
    factors: [{ kind: 'card', label: '', next_number: null }],
  });
</script>

{#if way === 'totp'}
  <Lazy
    of={() => import('./EnrolStep.svelte')}
    given={{ step, onenter, onback: () => (way = null) }}
  />
{:else if way === 'card'}
  <CodeStep step={byCard} {onback} {onenter} />
  <Button kind="quiet" wide onclick={() => (way = null)}>{e('otherWays')}</Button>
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
    <ul>
      <li>
        <button class="row" onclick={() => (way = 'card')}>
          <Key size={24} /><span>{e('haveCard')}</span><ChevronRight size={20} />
        </button>
        <p class="second">{e('askCard')}</p>
      </li>
      <li>
        <button class="row" onclick={() => (way = 'totp')}>
          <Smartphone size={24} /><span>{e('wantApp')}</span><ChevronRight size={20} />
        </button>
      </li>
      <li><Helper /></li>
    </ul>
    <Button kind="quiet" wide onclick={onback}>{t('changePerson')}</Button>
  {/await}
{/if}

<style>
  h2 {
    font-size: 1.125rem;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li > p {
    padding: 0 0 12px 40px;
    font-size: 1.0625rem;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 16px;
    width: 100%;
    min-height: 60px;
    padding: 8px 4px 8px 0;
    border: 0;
    background: none;
    text-align: left;
    font-weight: 600;
  }
  .row span {
    flex: 1;
  }
</style>
