<!-- Says which second factor is asked for. For a passkey, it also holds the button. -->
<script lang="ts">
  import type { FactorChoice, FactorKind, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { supportsPasskeys } from '$lib/browser/passkey-support';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { self } from '$lib/state/me.svelte';
  import { entry } from '$texts/vi/entry';
  import { noCode } from '$texts/vi/no-code';
  import { hasUnlockedHere } from './device-memory';
  import PasskeyButton from './PasskeyButton.svelte';
  import { remembered } from './remembered';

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
  const steppingUp = $derived(path === '/api/me/factor');
  const secondsLeft = $derived(30 - (Math.floor(reactiveNow() / 1000) % 30));

  $effect(() => {
    if (kind === 'passkey' && !here) onnone();
  });
</script>

{#if kind === 'passkey' && here}
  <div>
    <h1>{e(steppingUp ? 'unlockToConfirm' : 'unlockTitle')}</h1>
    <p class="second">{e('unlockLead')}</p>
  </div>
  <PasskeyButton
    path={steppingUp ? '/api/me/passkey' : '/api/sign-in/passkey'}
    atOnce={!steppingUp && !!remembered() && hasUnlockedHere()}
    {onenter}
  />
{:else if kind === 'totp'}
  <div>
    <h1>{t('codeTitle')}</h1>
    <p class="second">{t('codeLead')} <b>{self.installation?.name ?? 'Họp chi bộ'}</b>.</p>
    <p class="second">{t('codeTime', { seconds: secondsLeft })}</p>
  </div>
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
