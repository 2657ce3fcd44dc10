<!-- Towards the end: what was decided in each item, before the chair concludes. -->
<script lang="ts">
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Panel from '$features/session/console/Panel.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const results = $derived(
    controller.view.motions.filter((motion) => motion.state === 'announced'),
  );
</script>

<Panel title={t('conclusion.title')}>
  <dl>
    {#each controller.view.items as { item, conclusion, state, postponed_why } (item.id)}
      <dt>{item.label}. {item.title}</dt>
      <dd>
        {#each results.filter((motion) => motion.item_id === item.id) as motion (motion.id)}
          <p>{motion.text}</p>
          <p><b>{motion.arithmetic}</b></p>
        {/each}
        {#if conclusion}<p>{t('conclusion.said', { conclusion })}</p>
        {:else if state === 'postponed'}<p>{t('conclusion.put_off', { postponed_why })}</p>
        {:else if !results.some((motion) => motion.item_id === item.id)}
          <p class="meta">{t('conclusion.none')}</p>
        {/if}
      </dd>
    {/each}
    {#if controller.view.conclusion}
      <dt>{t('conclusion.whole')}</dt>
      <dd><p>{t('conclusion.said', { conclusion: controller.view.conclusion })}</p></dd>
    {/if}
  </dl>
</Panel>

<style>
  dl {
    display: flex;
    flex-direction: column;
    gap: 4px;
  }
  dt {
    font-weight: 600;
  }
  dd {
    padding-bottom: 10px;
  }
</style>
