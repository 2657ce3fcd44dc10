<!-- The agenda as it is put to the cell for approval. -->
<script lang="ts">
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Panel from '$features/session/console/Panel.svelte';

  let { controller }: { controller: ConsoleController } = $props();
</script>

<Panel title={t('agree.title')}>
  <ol>
    {#each controller.view.items as { item } (item.id)}
      <li>
        <b>{item.label}. {item.title}</b>
        <span class="meta">
          {item.presenter_name && `${item.presenter_name}, `}{t('agenda.planned', {
            minutes: item.minutes,
          })}
        </span>
      </li>
    {/each}
  </ol>
</Panel>

<style>
  ol {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 16px;
  }
</style>
