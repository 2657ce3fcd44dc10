<!-- Replaces the stage for a member who sits in the meeting room. -->
<script lang="ts">
  import Users from '@lucide/svelte/icons/users-round';
  import { texts } from '$lib/i18n';
  import { roomSheets } from '$texts/vi/room-sheets';
  import type { SessionView } from '$lib/api/types';
  import { t as course } from '$texts/vi/course';

  let { view }: { view: SessionView } = $props();
  const s = texts(roomSheets);
</script>

<section class="on-stage">
  <Users size={40} />
  <h2>{s('hereTitle')}</h2>
  {#if view.mode === 'in_room'}<p>{course('room.device')}</p>{:else}
    <p>{s('hereWhy')}</p>
    <a href="/phien/{view.id}/vao">{s('notHere')}</a>
  {/if}
</section>

<style>
  section {
    flex: 1;
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: 8px;
    padding: 20px;
    background: var(--stage);
    color: var(--on-stage);
  }
  p {
    color: var(--on-stage-2);
  }
  a {
    display: inline-flex;
    align-items: center;
    align-self: flex-start;
    min-height: 48px;
    color: var(--on-stage);
    font-weight: 600;
    text-underline-offset: 4px;
  }
</style>
