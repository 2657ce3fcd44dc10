<!-- Tells the chair, before a vote opens, who missed much of the recent speech. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { t } from '$texts/vi/missed-sound';

  let { view }: { view: SessionView } = $props();

  const namesOf = (ongoing: boolean) =>
    view.missed_sound
      .filter((one) => one.ongoing === ongoing)
      .map(({ person }) => view.people.find(({ id }) => id === person)?.name)
      .join(', ');
  const now = $derived(namesOf(true));
  const earlier = $derived(namesOf(false));
</script>

{#if now || earlier}
  <p role="status">
    {#if now}<b>{t('now', { names: now })}</b>{/if}
    {#if earlier}<b>{t('earlier', { names: earlier })}</b>{/if}
    {t('advice')}
  </p>
{/if}

<style>
  b {
    display: block;
    color: var(--warn);
  }
</style>
