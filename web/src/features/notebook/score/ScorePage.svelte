<!-- The page on which a leader prepares the judged points of a session's score. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/prepared-score';
  import ScoreForm from './ScoreForm.svelte';

  let { id }: { id: string } = $props();
  const url = $derived(`/api/sessions/${id}/score` as const);
  const sheet = resource(() => get(url), { clear: true });
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="page wide">
  <header>
    <h1>{t('title')}</h1>
    <p class="second">{sheet.value?.title ?? ''}</p>
  </header>
  <Loaded of={sheet}>
    {#snippet children(value)}
      {#if value.ended || !value.lines.length}
        <Banner kind="quiet" title={t(value.ended ? 'ended' : 'unscored')} />
        <div><Button href="/">{t('home')}</Button></div>
      {:else}
        <ScoreForm {url} sheet={value} />
      {/if}
    {/snippet}
  </Loaded>
</main>
