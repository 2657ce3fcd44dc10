<!-- The names of those who have not read a notice, and of those who have. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { notices } from '$texts/vi/notices';
  import type { Reader } from './readers';

  let { recipients }: { recipients: Reader[] } = $props();
  const t = texts(notices);
</script>

{#each ['unread', 'read'] as const as state (state)}
  {@const those = recipients.filter((one) => !one.read_at === (state === 'unread'))}
  {#if those.length}
    <p><b>{t(`readers.${state}`)}</b> {those.map((one) => one.name).join(', ')}</p>
  {/if}
{/each}

<style>
  p {
    font-size: 1rem;
    overflow-wrap: anywhere;
  }
</style>
