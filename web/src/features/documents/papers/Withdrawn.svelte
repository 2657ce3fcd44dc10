<!-- Documents withdrawn after the convening: which, by whom, why. -->
<script lang="ts">
  import type { WithdrawnDocument } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { member } from '$texts/vi/member';

  let { documents }: { documents: WithdrawnDocument[] } = $props();
  const t = texts(member);
</script>

{#if documents.length}
  <ul>
    {#each documents as gone (gone.id)}
      <li class="meta" title={gone.sha256}>
        {t(gone.replaced_by ? 'documentReplaced' : 'documentWithdrawn', {
          name: gone.name,
          time: clock(gone.at),
          day: day(gone.at),
          by: gone.by,
          reason: gone.reason,
        })}
      </li>
    {/each}
  </ul>
{/if}
