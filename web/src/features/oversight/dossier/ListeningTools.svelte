<!-- Beside the officer's player: the purpose that the access log gets, and a finding at this moment. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { access } from '$texts/vi/access';
  import type { Viewing } from '$features/recordings/playback/viewing.svelte';
  import { findingTitle } from './findings.svelte';

  let { viewing, onfind }: { viewing: Viewing; onfind?: (moment: string) => void } = $props();
  const t = texts(access);
  const moment = $derived(
    viewing.player && new Date(viewing.start + viewing.player.at).toISOString(),
  );
</script>

{#if viewing.purpose}
  <div>
    <p class="meta">{t('purpose.stated', { purpose: viewing.purpose })}</p>
    <Button small kind="quiet" onclick={() => (viewing.asksPurpose = true)}>
      {t('purpose.change')}
    </Button>
    {#if moment && onfind}
      <Button small kind="quiet" onclick={() => onfind(moment)}>{findingTitle(moment)}</Button>
    {/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    padding: 4px 8px 4px 16px;
    border-bottom: 1px solid var(--line);
  }
  p {
    flex: 1 1 8rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
