<!-- Runs beside every page once that has loaded: installation, upgrades, push, offline reading. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { forgetMember } from '$features/accounts/identity/remembered';
  import SignedInHere from '$features/accounts/identity/SignedInHere.svelte';
  import { speechSessions } from '$features/recordings/late-speech/sessions.svelte';
  import { self } from '$lib/state/me.svelte';
  import { eraseOldUnsent, eraseOwnUnsent } from '$lib/state/unsent.svelte';
  import { router } from '$lib/browser/router.svelte';
  import { eraseAtSignOut, eraseAtVisit } from '$features/secret_ballots/protocol/left-behind';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { t } from '$texts/vi/app';
  import { device } from '$features/notebook/app/device.svelte';
  import { installation, startWorker } from '$features/notebook/app/install.svelte';
  import { openSessions } from '$features/session/protocol/open-sessions';
  import { upgrade } from './upgrade.svelte';

  const BETWEEN_MS = 60_000; // of checks that only a change of page asks for
  const account = $derived(self.known && (self.me?.account_id ?? ''));
  let refreshed = 0;
  let cutOff = $state(false);

  installation.announce();
  upgrade.watch();
  eraseOldUnsent();
  eraseOldChoices().catch(() => {});

  /** A device that never attended a session does not load the room's code for this. */
  async function eraseOldChoices() {
    if (!(await indexedDB.databases()).length) return;
    const choices = await import('$features/session/protocol/old-choices');
    await choices.eraseOldChoices();
  }

  function refresh() {
    if (document.hidden || !self.known) return;
    refreshed = Date.now();
    // No download may compete with a session's sound. What fails is repeated at the next contact.
    device.refresh(!!self.me && !openSessions.size).catch(() => {});
    void eraseAtVisit(self.me?.account_id);
    speechSessions.visit(self.me?.account_id).catch(() => {});
  }

  $effect(() => {
    void account;
    untrack(refresh);
  });

  $effect(() => {
    void router.path;
    untrack(() => {
      cutOff = !navigator.onLine && device.offline && !openSessions.size;
      if (Date.now() - refreshed > BETWEEN_MS) refresh();
    });
  });

  $effect(() => {
    const wanted = installation.done || device.offline || device.push;
    if (wanted) startWorker().catch(() => {});
  });

  addEventListener('signed-out', () => void device.forget());
  addEventListener('signed-out', forgetMember);
  addEventListener('signed-out', eraseAtSignOut);
  addEventListener('signed-out', eraseOwnUnsent);
  addEventListener('signed-out', () => sessionStorage.clear()); // unsent hands, roll and counts
  addEventListener('signed-out', () => void speechSessions.eraseAll());
  document.addEventListener('visibilitychange', refresh);
  addEventListener('offline', () => (cutOff = device.offline && !openSessions.size));
  addEventListener('online', () => {
    cutOff = false;
    refresh();
  });
</script>

{#if self.me}<SignedInHere me={self.me} />{/if}
{#if self.me?.locks_when_idle}
  <Lazy of={() => import('./idle/IdleLock.svelte')} given={{}} />
{/if}
{#each speechSessions.all as kept (kept)}
  {#if !kept.inRoom}
    <Lazy of={() => import('$features/recordings/late-speech/Offer.svelte')} given={{ kept }} />
  {/if}
{/each}
{#if cutOff}
  <Banner title={t('cutOff')}>
    {#snippet action()}
      <Button small onclick={() => location.reload()}>{t('readKept')}</Button>
    {/snippet}
  </Banner>
{:else if upgrade.offered}
  <Banner kind="quiet" title={t('newBuild')}>
    {#snippet action()}
      <Button small onclick={() => location.reload()}>{t('update')}</Button>
    {/snippet}
  </Banner>
{/if}
