<!-- Sign-in steps that only some need, loaded lazily: leaving an in-app browser, the first
     second factor, and the offer of a passkey. -->
<script lang="ts">
  import type { FactorStep, Me } from '$lib/api/types';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { texts } from '$lib/i18n';
  import { hasPlatformAuthenticator, shouldOfferPasskey } from '$lib/browser/passkey-support';
  import { self } from '$lib/state/me.svelte';
  import InApp from '$lib/ui/InApp.svelte';
  import { entry } from '$texts/vi/entry';

  interface Props {
    step: FactorStep | null;
    entering: Me | null;
    /** Signed in with a recovery code, so the registered device is probably lost. */
    recovered: boolean;
    onback: () => void;
    onenter: (me: Me) => void;
  }
  let { step, entering, recovered, onback, onenter }: Props = $props();
  const e = texts(entry);
  const WAITS_MS = 10 * 60_000; // so long the server knows the password was right
  let late = $state(false);
  let offering = $state(false);

  $effect(() => {
    if (!step || step.enrol) return; // who writes down recovery codes is not hurried
    late = false;
    const timer = setTimeout(() => {
      late = true;
      onback();
    }, WAITS_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    const me = entering;
    if (!me) return;
    const offer = recovered ? hasPlatformAuthenticator() : shouldOfferPasskey(me);
    void offer.then((worth) => (worth ? (offering = true) : onenter(me)));
  });
</script>

<InApp />
{#if entering && offering}
  {@const me = entering}
  <Lazy of={() => import('./PasskeyStep.svelte')} given={{ onenter, onlater: () => onenter(me) }} />
{:else if step?.enrol}
  <Lazy of={() => import('./FirstFactor.svelte')} given={{ step, onback, onenter }} />
{:else if late && !step}
  <p role="alert">{e('late')}</p>
{:else if !step && !entering && self.installation?.demo}
  <a href="/trinh-dien">{e('demoOthers')}</a>
{/if}

<style>
  a {
    display: flex;
    align-items: center;
    min-height: 48px;
    font-weight: 600;
  }
</style>
