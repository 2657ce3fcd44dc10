<!-- Sign-in steps that are loaded lazily: leaving an in-app browser, the remembered member, the
     first second factor, the offer of a passkey, and going on. -->
<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte';
  import { ApiError, get } from '$lib/api/client';
  import type { FactorKind, FactorStep, Me } from '$lib/api/types';
  import { inApp } from '$lib/browser/in-app';
  import { hasPlatformAuthenticator, shouldOfferPasskey } from '$lib/browser/passkey-support';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { entry } from '$texts/vi/entry';
  import { hasUnlockedHere } from './device-memory';
  import { finishSignIn } from './finish';
  import OpenInBrowser from './OpenInBrowser.svelte';
  import { forgetMember, remembered } from './remembered';
  import Returning from './Returning.svelte';
  import { returnPath } from './return-path';
  import TextButton from './TextButton.svelte';

  interface Props {
    step: FactorStep | null;
    /** `typed` is the kind of code that they typed, if they did not unlock this device. */
    entering: { me: Me; typed?: FactorKind } | null;
    /** Says that signing in has succeeded, until the next page is there. */
    entered: Snippet;
    onstep: (step: FactorStep | null) => void;
    onenter: (me: Me, typed?: FactorKind) => void;
    onleaving: (leaving: boolean) => void;
  }
  let { step, entering, entered, onstep, onenter, onleaving }: Props = $props();
  const e = texts(entry);
  const WAITS_MS = 10 * 60_000; // so long the server knows the password was right
  const member = $derived(remembered());
  let leaving = $state(!!inApp(navigator.userAgent));
  /** Why the member is back at the password. */
  let interruption = $state('');
  let offering = $state(false);

  function startAgain(reason: string) {
    interruption = reason;
    onstep(null);
  }

  function changePerson() {
    forgetMember();
    onstep(null);
  }

  function finish(me: Me) {
    offering = false;
    void finishSignIn(me, returnPath(), !!step?.enrol);
  }

  /** A card may have been issued since the password was given. */
  async function refreshStep(kept: FactorStep) {
    // A change of step after the code was accepted would finish the sign-in a second time.
    const isAwaited = () => step === kept && !entering;
    try {
      const current = await get('/api/sign-in/step');
      if (isAwaited() && JSON.stringify(current) !== JSON.stringify(kept)) onstep(current);
    } catch (error) {
      if (isAwaited() && error instanceof ApiError && !error.retryable) startAgain(error.message);
    }
  }

  async function isPasskeyWorthOffering(me: Me, typed?: FactorKind): Promise<boolean> {
    // After a recovery code, the registered device is probably lost.
    if (typed === 'recovery') return hasPlatformAuthenticator();
    return !!typed && !hasUnlockedHere(me) && shouldOfferPasskey();
  }

  /** The idle lock sends here whoever has no second factor left to lift it. */
  function needsNewSignIn(me: Me): boolean {
    return me.locks_when_idle && !me.factors.length;
  }

  onMount(() => {
    if (entering) return;
    if (step) void refreshStep(step);
    else if (self.me && !leaving && !needsNewSignIn(self.me)) onenter(self.me);
  });

  $effect(() => onleaving(leaving));

  $effect(() => {
    if (!step || step.enrol) return; // who writes down recovery codes is not hurried
    interruption = '';
    const timer = setTimeout(() => startAgain(e('late')), WAITS_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    if (!entering) return;
    const { me, typed } = entering;
    void untrack(() => isPasskeyWorthOffering(me, typed)).then((worth) => {
      if (worth) offering = true;
      else finish(me);
    });
  });
</script>

{#if leaving}
  <OpenInBrowser onstay={() => (leaving = false)} />
{:else if entering}
  {const me = $derived(entering.me)}
  {#if offering}
    <Lazy
      of={() => import('./PasskeyStep.svelte')}
      given={{ onenter: finish, onlater: () => finish(me) }}
    />
  {:else}
    {@render entered()}
  {/if}
{:else if step?.enrol}
  <Lazy
    of={() => import('./FirstFactor.svelte')}
    given={{ step, onstep, onenter, onchange: changePerson }}
  />
{:else if step}
  <div class="person">
    <b>{step.name}</b>
    <TextButton onclick={changePerson}>{e('changePerson')}</TextButton>
  </div>
{:else}
  {#if interruption}
    <p role="alert">{interruption}</p>
  {:else if self.installation?.demo}
    <a href="/trinh-dien">{e('demoOthers')}</a>
  {/if}
  {#if member}<Returning {member} {onstep} {onenter} />{/if}
{/if}

<style>
  .person {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    padding: 4px 8px 4px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  a {
    display: flex;
    align-items: center;
    min-height: 48px;
    font-weight: 600;
  }
</style>
