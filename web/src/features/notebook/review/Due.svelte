<!-- On the home page: the self-assessment that the member has yet to hand in. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import SpacedCard from '$lib/ui/SpacedCard.svelte';
  import { t } from '$texts/vi/review';

  const mine = resource(() => (cell.id ? get(`/api/cells/${cell.id}/self-assessment`) : null));
  const own = $derived(mine.value?.assessment);
</script>

{#if own?.due}
  <SpacedCard>
    <h2>{t('own.ask', { year: own.year })}</h2>
    <p class="second">{t('due.on', { day: day(own.due_on) })}</p>
    <Button wide href="/tu-kiem-diem">{t(own.barred ? 'own.how' : 'own.write')}</Button>
  </SpacedCard>
{:else if own?.handed_at && !own.closed && !own.barred}
  <a href="/tu-kiem-diem">{t('own.title', { year: own.year })}</a>
{/if}
