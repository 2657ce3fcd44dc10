<!-- A session that has ended: adjourned, abandoned or closed. -->
<script lang="ts">
  import { clock, day } from '$lib/i18n/format';
  import { weekday } from '$lib/i18n/written';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import DeliveryWarning from '$features/session/DeliveryWarning.svelte';
  import { undelivered } from '$features/session/undelivered';

  let { controller }: { controller: ConsoleController } = $props();
  const stage = $derived(controller.view.stage);
  const closedHelp = $derived(undelivered(controller.view) ? '' : t('ended.closed.help'));
  const words = $derived(
    stage === 'adjourned'
      ? { title: t('ended.adjourned'), help: t('ended.adjourned.help') }
      : stage === 'abandoned'
        ? { title: t('ended.abandoned'), help: t('ended.abandoned.help') }
        : { title: t('ended.closed'), help: closedHelp },
  );
</script>

<Panel title={words.title}>
  <DeliveryWarning view={controller.view} />
  {#if words.help}<p>{words.help}</p>{/if}
  {#if controller.view.end_reason}<p>
      {t('ended.reason', { reason: controller.view.end_reason })}
    </p>{/if}
  {#if controller.view.adjourned_until}
    <p>
      {t('ended.until', {
        time: clock(controller.view.adjourned_until),
        day: `${weekday(controller.view.adjourned_until)} ${day(controller.view.adjourned_until)}`,
      })}
    </p>
  {/if}
</Panel>
