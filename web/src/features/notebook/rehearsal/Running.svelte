<!-- On the home page: the way into the cell's rehearsal while one runs. -->
<script lang="ts">
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import SpacedCard from '$lib/ui/SpacedCard.svelte';
  import { t } from '$texts/vi/rehearsal';
  import { loadLatest, wayIn } from './latest';

  const latest = resource(loadLatest).poll(30_000);
  const rehearsal = $derived(latest.value?.rehearsal);
</script>

{#if rehearsal && !rehearsal.over}
  <SpacedCard>
    <h2>{t('running')}</h2>
    <p class="second">{t('mark.why')}.</p>
    <Button wide href={wayIn(rehearsal)}>{t('join')}</Button>
  </SpacedCard>
{/if}
