<!-- The score on a console's stage. The chair's bar leads through claiming and agreeing. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import Score from './Score.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const score = $derived(controller.view.work.score);
  const inBar = $derived(controller.view.next.first?.command === 'claim-score');
</script>

<Panel title={t('score.title')}>
  {#if score}<Score {score} />{:else}<p class="second">{t('score.help')}</p>{/if}
  {#if controller.may('claim-score') && !inBar}
    <div>
      <Button small kind="quiet" onclick={() => controller.do('claim-score')}>
        {t(score ? 'score.again' : 'score.claim')}
      </Button>
    </div>
  {/if}
</Panel>
