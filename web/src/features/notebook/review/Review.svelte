<!-- The leaders' page of the yearly review: self-assessments, the session and the summary. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/review';
  import ForLeaders from '$lib/ui/ForLeaders.svelte';
  import { localTime } from '$lib/ui/date-input';
  import Assessments from './Assessments.svelte';
  import ReviewSession from './ReviewSession.svelte';
  import Summary from './Summary.svelte';

  const [now = 0, month = 0] = localTime(new Date()).split('-').map(Number);
  // Until June it is the past year that is reviewed.
  const usual = month <= 6 ? now - 1 : now;
  const year = $derived(Number(new URLSearchParams(router.search).get('nam')) || usual);
  const url = $derived(`/api/cells/${cell.id}/reviews/${year}` as const);
  const review = resource(() => (cell.leads ? get(url) : null));
</script>

<svelte:head><title>{t('title', { year })}</title></svelte:head>
<main class="page wide">
  <header>
    <h1>{t('title', { year })}</h1>
    {#each [year - 1, year + 1].filter((one) => one <= now) as other (other)}
      <a href="/tong-ket?nam={other}">{t('year')} {other}</a>
    {/each}
  </header>
  <ForLeaders>
    <Loaded of={review}>
      {#snippet children(value)}
        {#if value.year === year}
          <div class="columns">
            <Assessments {url} review={value} onchange={(saved) => (review.value = saved)} />
            <div class="steps">
              <ReviewSession review={value} onmade={() => review.reload()} />
              <Summary {url} review={value} />
            </div>
          </div>
        {/if}
      {/snippet}
    </Loaded>
  </ForLeaders>
</main>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 20px;
  }
  h1 {
    flex: 1 1 auto;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 48px;
  }
  .columns,
  .steps {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: 16px;
  }
  @media (min-width: 56em) {
    .columns {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
      gap: 24px;
    }
  }
</style>
