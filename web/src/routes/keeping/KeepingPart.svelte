<!-- For the administrator: recordings that are due, held, or wait for a second person. -->
<script lang="ts">
  import type { Keepings } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Card from '$lib/ui/Card.svelte';
  import Trouble from '$lib/ui/Trouble.svelte';
  import { keeping } from '$texts/vi/keeping';
  import { Loading } from '../admin/loading.svelte';
  import Standing from './Standing.svelte';

  const t = texts(keeping);
  const PATH = '/api/admin/recordings';
  const listed = new Loading<Keepings>(PATH);
  $effect(() => {
    listed.load();
    const timer = setInterval(listed.load, 15_000);
    return () => clearInterval(timer);
  });
</script>

<Trouble text={listed.trouble} />
{#if listed.value}
  <p>{listed.value.rule} {t('who')}</p>
  {#each listed.value.recordings as kept (kept.session_id)}
    <Card>
      <h3>{kept.cell_name}, {kept.title}{kept.ended_at ? `, ${day(kept.ended_at)}` : ''}</h3>
      <Standing {kept} url="{PATH}/{kept.session_id}" onchanged={listed.load} />
    </Card>
  {:else}
    <p>{t('none')}</p>
  {/each}
{/if}
