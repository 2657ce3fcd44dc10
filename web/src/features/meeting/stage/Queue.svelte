<!-- Who waits for the floor, in order. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { roomStage } from '$texts/vi/room-stage';
  import { personOf } from './layout';

  let { view }: { view: SessionView } = $props();
  const t = texts(roomStage);
  const waiting = $derived(view.queue.flatMap((id) => personOf(view, id) ?? []));
</script>

<h2>{t('queue')} {waiting.length}</h2>
<ol>
  {#each waiting as person, index (person.id)}
    <li>
      <span>{index + 1}</span>
      <div>
        <b>{person.name}</b>
        {#if person.attendance === 'dropped'}<span>{t('droppedNow')}</span>
        {:else if person.place === 'in_room'}<span>{t('inRoomNow')}</span>{/if}
      </div>
    </li>
  {/each}
</ol>
{#if view.spoke_on_item}<p>{t('spoke', { count: view.spoke_on_item })}</p>{/if}

<style>
  h2 {
    padding: 14px 16px;
    font-size: 1.125rem;
  }
  li,
  p {
    display: flex;
    gap: 12px;
    margin: 0 16px;
    padding: 12px 0;
    border-top: 1px solid var(--stage-line);
    font-size: 1rem;
    line-height: 1.35;
  }
  div {
    display: grid;
  }
  span,
  p {
    color: var(--on-stage-2);
  }
  p {
    margin-top: auto;
  }
</style>
