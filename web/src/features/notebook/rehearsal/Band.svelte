<!-- The band above every screen of a rehearsal. Once it is over, all screens lead to its results. -->
<script lang="ts">
  import { cell } from '$lib/state/cell.svelte';
  import { self } from '$lib/state/me.svelte';
  import { go, router } from '$lib/browser/router.svelte';
  import { acquireSession } from '$features/session/protocol/connections.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { t } from '$texts/vi/rehearsal';
  import { isOver } from '$features/session/sessions';

  const LIVE_SCREENS = ['vao', 'phong', 'chu-tri', 'thu-ky'];
  const [, , id = '', screen = ''] = $derived(router.path.split('/'));
  const projector = $derived(screen === 'may-chieu');
  const account = $derived(self.me?.account_id);
  let showing = $state(false);

  const toResults = () => go('/hop-thu', { replace: true });
  $effect(() => {
    if (!account || projector) return;
    if (!LIVE_SCREENS.includes(screen)) return toResults();
    const { live, leave } = acquireSession(id, account);
    $effect(() => {
      if (live.refused || (live.view && isOver(live.view))) toResults();
    });
    return leave;
  });
</script>

<aside class={{ projector }} aria-label={t('title')}>
  <p><b>{t('mark')}</b> {t('mark.why')}</p>
  {#if cell.leads && !projector}
    <button onclick={() => (showing = true)}>{t('results')}</button>
  {/if}
</aside>
{#if showing}
  <Lazy of={() => import('./ResultsDialog.svelte')} given={{ onclose: () => (showing = false) }} />
{/if}

<style>
  aside {
    position: sticky;
    top: 0;
    z-index: 2;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    padding: 0 var(--side);
    background: var(--warn);
    color: var(--paper);
    font-size: 0.9375rem;
    line-height: 1.25;
  }
  /* The projector's page is as high as the screen. */
  .projector {
    position: fixed;
    inset: auto 0 0;
    justify-content: center;
  }
  p {
    padding: 4px 0;
  }
  b {
    margin-right: 4px;
    font-size: 1.0625rem;
    font-weight: 700;
  }
  button {
    flex: none;
    min-height: 44px;
    border: 0;
    background: none;
    font-weight: 600;
    text-decoration: underline;
  }
</style>
