<!-- What a member sees once the session has ended: how, and what was decided. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Header from '$lib/ui/Header.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { weekday } from '$lib/i18n/written';
  import KeyChange from '$features/session/KeyChange.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';
  import ConfirmStep from '$features/session/ConfirmStep.svelte';
  import Outcome from '../summons/Outcome.svelte';

  let { view, live }: { view: SessionView; live: LiveSession } = $props();
  const s = texts(roomSheets);
  const how = $derived(
    view.stage === 'adjourned' || view.stage === 'abandoned' ? view.stage : 'closed',
  );
</script>

<main class="page">
  <Header />
  <h1 data-focus>{s(`${how}Title`)}</h1>
  <p class="second">{view.title}</p>
  {#if how !== 'closed'}<p>{s(`${how}Why`)}</p>{/if}
  {#if view.adjourned_until}
    <p>
      {s('adjournedUntil', {
        time: clock(view.adjourned_until),
        day: `${weekday(view.adjourned_until)} ${day(view.adjourned_until)}`,
      })}
    </p>
  {/if}
  {#if view.end_reason}<p>{s('endReason', { reason: view.end_reason })}</p>{/if}
  <Outcome {view} />
  <KeyChange {live} />
  <ConfirmStep id={view.id}>
    {#snippet otherwise()}
      <Button kind="primary" wide href="/phien/{view.id}">{s('toSession')}</Button>
    {/snippet}
  </ConfirmStep>
</main>
