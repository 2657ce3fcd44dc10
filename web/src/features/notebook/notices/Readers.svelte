<!-- The names of those who have not read a notice, and of those who have. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { notices } from '$texts/vi/notices';
  import { namesByState, type Reader } from './readers';

  let { recipients, files = [] }: { recipients: Reader[]; files?: { unopened: number[] }[] } =
    $props();
  const t = texts(notices);
  const names = $derived(namesByState(recipients, files));
</script>

{#each ['unread', 'partly', 'read'] as const as state (state)}
  {#if names[state].length}
    <p><b>{t(`readers.${state}`)}</b> {names[state].join(', ')}</p>
  {/if}
{/each}

<style>
  p {
    font-size: 1rem;
    overflow-wrap: anywhere;
  }
</style>
