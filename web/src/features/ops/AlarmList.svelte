<!-- The server's alarms with their remedies, the urgent first. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { AlarmShown } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import { admin } from '$texts/vi/admin';
  import { addressOf } from './parts';

  let { alarms }: { alarms: AlarmShown[] } = $props();
  const t = texts(admin);
</script>

{#if alarms.length}
  <Card label={t('alarms.title')}>
    <h3>{t('alarms.title')}</h3>
    <ul>
      {#each alarms as alarm (alarm.code)}
        <li class={{ urgent: alarm.urgent }}>
          <TriangleAlert size={20} />
          <div>
            <b>{alarm.title}</b>
            <p>{alarm.todo}</p>
            {#if alarm.code === 'restore_unreviewed'}
              <Button small href={addressOf('restore')}>{t('tab.restore')}</Button>
            {/if}
          </div>
        </li>
      {/each}
    </ul>
  </Card>
{/if}

<style>
  h3 {
    font-size: 1.25rem;
  }
  li {
    display: flex;
    gap: 10px;
    padding: 10px 0;
    color: var(--warn);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li :global(svg) {
    flex: none;
    margin-top: 4px;
  }
  li.urgent b {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  p {
    color: var(--ink);
    overflow-wrap: anywhere;
  }
</style>
