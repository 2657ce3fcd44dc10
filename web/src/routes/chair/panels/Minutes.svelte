<!-- The minutes as they fill themselves, on paper; the same text that everyone is asked to agree to. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Chip from '$lib/ui/Chip.svelte';
  import { shortHash } from '$lib/ui/fingerprint';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '../controller.svelte';
  import Panel from './Panel.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const reading = $derived(controller.view.stage === 'minutes');
</script>

<Panel title={reading ? t('minutes.read') : t('minutes.title')}>
  {#if controller.view.minutes_agreed}
    <Chip kind="ok">
      {#snippet icon()}<Check size={18} />{/snippet}
      {t('minutes.agreed')}
    </Chip>
  {/if}
  {#if controller.view.minutes_draft}
    <div class="paper">{controller.view.minutes_draft}</div>
    {#if reading && controller.view.minutes_hash}
      <p class="meta">
        {t('minutes.hash', { hash: shortHash(controller.view.minutes_hash) })}
      </p>
    {/if}
  {:else}
    <p class="second">{t('minutes.empty')}</p>
  {/if}
</Panel>

<style>
  .paper {
    padding: 32px clamp(16px, 6%, 56px);
    background: var(--surface);
    border: 1px solid var(--line);
    box-shadow: var(--shadow-float);
    font-family: Tinos, 'Times New Roman', serif;
    font-size: 1.125rem;
    line-height: 1.45;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
