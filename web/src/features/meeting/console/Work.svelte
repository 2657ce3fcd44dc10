<!-- The console's own work on the stage, as work.ts chooses it. -->
<script lang="ts">
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { t } from '$texts/vi/chair';
  import InConsole from '../followup/InConsole.svelte';
  import ScorePanel from '$features/notebook/score/ScorePanel.svelte';
  import HandsSheet from '../hall/HandsSheet.svelte';
  import RollSheet from '../hall/RollSheet.svelte';
  import PaperPanel from '$features/secret_ballots/paper/PaperPanel.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Agenda from './panels/Agenda.svelte';
  import Conclusion from './panels/Conclusion.svelte';
  import Item from './panels/Item.svelte';
  import Minutes from './panels/Minutes.svelte';
  import Notice from './panels/Notice.svelte';
  import RollCall from './panels/RollCall.svelte';
  import Waiting from './panels/Waiting.svelte';
  import Scroll from './Scroll.svelte';
  import VotePanel from './VotePanel.svelte';
  import type { Work } from './work';
  import ClosingCheck from '../followup/ClosingCheck.svelte';

  interface Props {
    controller: ConsoleController;
    live: LiveSession;
    work: Work;
  }
  let { controller, live, work }: Props = $props();
  const motion = $derived(controller.view.motion);
</script>

{#key work}
  <Scroll label={t('work.label')}>
    {#if work === 'waiting'}
      <Waiting {controller} />
    {:else if work === 'roll'}
      <RollCall {controller} />
    {:else if work === 'names'}
      {#if motion?.state === 'open'}<h2>
          {#if motion.approve !== null}<strong>
              {t('vote.approve')}
              {t('step.counted', {
                approve: motion.approve,
                base: motion.base,
                needed: motion.needed,
              })}
            </strong>{/if}{motion.text}
        </h2>{/if}
      <div>
        {#if motion?.state === 'open'}
          {#key motion.id}<HandsSheet {controller} {motion} />{/key}
        {:else}
          <RollSheet {controller} />
        {/if}
      </div>
    {:else if work === 'agenda'}
      <Agenda {controller} />
      <InConsole {controller} />
    {:else if work === 'item'}
      <Item {controller} />
    {:else if work === 'paper'}
      <PaperPanel {controller} {live} />
    {:else if work === 'motion' || work === 'vote'}
      {#if motion}<VotePanel {controller} {motion} />{/if}
    {:else if work === 'score'}
      {const agreeing = $derived(controller.view.work.score?.agreed === false)}
      {#if agreeing}<ScorePanel {controller} />{/if}
      <ClosingCheck {controller} />
      <InConsole {controller} />
      {#if !agreeing}<ScorePanel {controller} />{/if}
    {:else if work === 'conclusion'}
      <ClosingCheck {controller} />
      <Conclusion {controller} />
    {:else if work === 'minutes'}
      <Minutes {controller} />
    {:else}
      <Notice {controller} />
      {#if controller.view.stage === 'closed'}<Conclusion {controller} />{/if}
    {/if}
  </Scroll>
{/key}

<style>
  h2 {
    padding: 6px 12px;
    background: var(--sunken);
    font-size: 1rem;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  strong {
    display: block;
    white-space: normal;
    font-size: 1.125rem;
  }
  /* Under a long motion the sheet keeps its height, and both scroll. */
  div {
    flex: 1 1 0;
    min-height: 80%;
    display: flex;
    flex-direction: column;
  }
</style>
