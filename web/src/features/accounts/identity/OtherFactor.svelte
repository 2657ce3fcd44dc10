<!-- Second factors other than the authenticator app: a passkey, or codes on paper. -->
<script lang="ts">
  import type { FactorChoice, FactorKind, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { supportsPasskeys } from '$lib/browser/passkey-support';
  import { entry } from '$texts/vi/entry';
  import { noCode } from '$texts/vi/no-code';
  import PasskeyButton from './PasskeyButton.svelte';

  interface Props {
    kind: FactorKind;
    ways: FactorChoice[];
    path: '/api/sign-in/factor' | '/api/me/factor';
    onenter: (me: Me) => void;
    /** This browser has no lock to ask for. */
    onnone: () => void;
  }
  let { kind, ways, path, onenter, onnone }: Props = $props();
  const t = texts(noCode);
  const e = texts(entry);
  const next = $derived(ways.find((one) => one.kind === kind)?.next_number);
  const here = supportsPasskeys();

  $effect(() => {
    if (kind === 'passkey' && !here) onnone();
  });
</script>

{#if kind === 'passkey' && here}
  <div>
    <h1>{e('unlockTitle')}</h1>
    <p class="second">{e('unlockLead')}</p>
  </div>
  <PasskeyButton
    path={path === '/api/me/factor' ? '/api/me/passkey' : '/api/sign-in/passkey'}
    {onenter}
  />
{:else if kind === 'recovery'}
  <div>
    <h1>{t('recoveryTitle')}</h1>
    <p class="second">{t('recoveryLead')}</p>
  </div>
{:else if kind === 'card'}
  <div>
    <h1>
      {#if next}{t('cardTitle', { number: next })}
      {:else}{t('cardTitleAny')}{/if}
    </h1>
    <p class="second">{t('cardLead')}</p>
  </div>
{/if}
