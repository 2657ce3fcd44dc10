<!-- The minutes as they fill themselves; the same text that everyone is asked to agree to. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import { textSize } from '$lib/browser/text-size.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { shortHash } from '$lib/ui/fingerprint';
  import Technical from '$lib/ui/Technical.svelte';
  import TextSize from '$lib/ui/TextSize.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import MinutesText from '$features/session/MinutesText.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const view = $derived(controller.view);
  const reading = $derived(view.stage === 'minutes');
</script>

<article>
  <header>
    <h2>{reading ? t('minutes.read') : t('minutes.title')}</h2>
    {#if view.minutes_agreed}
      <Chip kind="ok">
        {#snippet icon()}<Check size={18} />{/snippet}
        {t('minutes.agreed')}
      </Chip>
    {/if}
    <TextSize />
  </header>
  <div style:font-size={textSize.rem}>
    {#if view.minutes_draft}<MinutesText {view} />{:else}{t('minutes.empty')}{/if}
  </div>
  {#if reading && view.minutes_hash}
    <Technical>{t('minutes.hash', { hash: shortHash(view.minutes_hash) })}</Technical>
  {/if}
</article>

<style>
  article {
    padding: 4px clamp(12px, 6%, 64px) 16px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 12px;
  }
  h2 {
    flex: 1 1 8rem;
    font-size: 1rem;
    color: var(--ink-2);
  }
</style>
