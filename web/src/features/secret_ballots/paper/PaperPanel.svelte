<!-- The secret ballot's panel on the consoles of chair and secretary. An open vote that prepares
     it takes its place. -->
<script lang="ts">
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { duration } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { t as chair } from '$texts/vi/chair';
  import { t } from '$texts/vi/paper';
  import BoxWork from '../console/BoxWork.svelte';
  import { secondsUntil } from '$features/session/console/clock';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import { paperAtHand, stateOf } from './paper';
  import PaperVote from './PaperVote.svelte';

  let { controller, live }: { controller: ConsoleController; live: LiveSession } = $props();
  const latest = $derived(controller.view.motion);
  const motion = $derived(
    latest?.paper || latest?.state === 'announced' ? paperAtHand(controller.view) : undefined,
  );
  const time = $derived.by(() => {
    if (!motion?.box || motion.state !== 'open' || !motion.closes_at) return '';
    const left = secondsUntil(motion.closes_at, controller.now);
    return left < 0
      ? chair('vote.over', { time: duration(-left) })
      : `${chair('vote.left')} ${duration(left)}`;
  });
</script>

{#if motion && controller.view.stage === 'items'}
  <Panel title="{stateOf(motion)}: {motion.text}" note={time}>
    <PaperVote {live} {motion}><BoxWork {controller} {motion} /></PaperVote>
    {#if motion.objections.length}
      <h3>{chair('vote.objections')}</h3>
      {#each motion.objections as words, at (at)}<p>{words}</p>{/each}
    {/if}
    {#if motion.state === 'proposed' && motion.paper.seats && controller.may('propose-matter')}
      <div>
        {#each ['nominate', 'withdraw'] as const as purpose (purpose)}
          <Button
            small
            onclick={() => controller.do('propose-matter', { item: motion.item_id, purpose })}
          >
            {t(purpose)}
          </Button>
        {/each}
      </div>
    {/if}
  </Panel>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  h3 {
    font-size: 1.0625rem;
    color: var(--warn);
  }
</style>
