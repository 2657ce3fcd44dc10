<!-- Shows what this device keeps, and gives way to the real page as soon as the server answers. -->
<script lang="ts">
  import { request } from '$lib/api/client';
  import { device } from '$features/notebook/app/device.svelte';
  import { readKept } from '$features/notebook/app/kept';
  import { clock, day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/offline';
  import KeptPaper from './KeptPaper.svelte';
  import Summons from './Summons.svelte';

  const RETRY_MS = 5000;
  const paperAt = () => /\/tai-lieu\/([^/]+)$/.exec(location.pathname)?.[1];
  let wanted = $state(paperAt());
  let ready = $state(false);
  let connected = $state(false);
  const summonses = $derived(device.kept?.summonses ?? []);
  const paper = $derived(summonses.flatMap((one) => one.papers).find((one) => one.id === wanted));

  function show(address: string) {
    history.pushState(null, '', address);
    wanted = paperAt();
    scrollTo(0, 0);
  }

  async function probe() {
    device.kept = await readKept().catch(() => null);
    ready = true;
    const ours = async (response: Response) => 'web_bundle' in (await response.json());
    if (connected || !(await request('/api/installation', {}, ours, RETRY_MS).catch(() => false))) {
      return;
    }
    await device.refresh(false).catch(() => {});
    connected = true;
  }

  // Whoever is reading a paper is not interrupted.
  $effect(() => {
    if (connected && !paper) location.reload();
  });

  void probe();
  setInterval(probe, RETRY_MS);
  addEventListener('online', probe);
  addEventListener('popstate', () => (wanted = paperAt()));
</script>

{#if paper}
  {#if connected}
    <Banner kind="ok" title={t('connected')}>
      {#snippet action()}
        <Button small onclick={() => location.reload()}>{t('open')}</Button>
      {/snippet}
    </Banner>
  {/if}
  {#key paper.id}<KeptPaper {paper} onback={() => show('/')} />{/key}
{:else if ready}
  <main class="page">
    <h1>{t('title')}</h1>
    {#if device.kept && summonses.length}
      {const saved = $derived(new Date(device.kept.saved))}
      <p class="second">{t('saved', { when: `${clock(saved)}, ${day(saved)}` })}</p>
      {#each summonses as summons (summons.id)}<Summons {summons} onopen={show} />{/each}
      <!-- Folded: without a connection, a slip cannot be undone. -->
      <details>
        <summary>{t('leaving')}</summary>
        <p class="second">{t('forgetLead')}</p>
        <Button small onclick={() => device.forget()}>{t('forget')}</Button>
      </details>
    {:else}
      <p class="second">{t('nothing')}</p>
      <Button kind="primary" wide onclick={() => location.reload()}>{t('retry')}</Button>
    {/if}
  </main>
{/if}

<style>
  summary {
    padding: 12px 0;
    color: var(--ink-2);
    cursor: pointer;
  }
  details p {
    margin-bottom: 12px;
  }
</style>
