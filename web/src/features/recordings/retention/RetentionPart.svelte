<!-- The administrator's list of recordings that are due, on hold, or wait for a second
     approval. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { retention } from '$texts/vi/retention';
  import RetentionStatus from './RetentionStatus.svelte';

  const t = texts(retention);
  const PATH = '/api/admin/recordings';
  const listed = resource(() => get(PATH)).poll(15_000);
</script>

<ErrorText text={listed.error} />
{#if listed.value}
  <p>{listed.value.rule} {t('who')}</p>
  {#each listed.value.recordings as kept (kept.session_id)}
    <Card>
      <h3>{kept.cell_name}, {kept.title}{kept.ended_at ? `, ${day(kept.ended_at)}` : ''}</h3>
      <RetentionStatus {kept} url="{PATH}/{kept.session_id}" onchanged={listed.reload} />
    </Card>
  {:else}
    <p>{t('none')}</p>
  {/each}
{/if}
