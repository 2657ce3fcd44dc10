<!-- Lets a site's teller enter its raised hands from the member's room. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { t } from '$texts/vi/sites';
  import { ConsoleController } from '$features/session/console/controller.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import HandsSheet from '../hall/HandsSheet.svelte';

  let { live, above }: { live: LiveSession; above: Snippet } = $props();
  const controller = untrack(() => new ConsoleController(live));
  const motion = $derived(controller.view.motion);
  let open = $state(false);
  const close = () => (open = false);
</script>

<div class="prompt"><Button small wide onclick={() => (open = true)}>{t('hands')}</Button></div>
{#if open && motion}
  <Sheet label={t('hands')} {above} onclose={close} closer={false} apart>
    <p><b>{motion.text}</b></p>
    {#key motion.id}<HandsSheet {controller} {motion} />{/key}
    {#snippet foot()}
      <div class="foot">
        <ErrorText text={controller.refused} />
        {#if controller.offer}
          <Button kind="primary" wide busy={!!controller.sending} onclick={controller.offer.press}>
            {controller.offer.button}
          </Button>
        {:else if motion.ballots.some((ballot) => ballot.by_hand)}
          <p role="status">{t('hands.recorded')}</p>
        {/if}
        <Button kind="quiet" wide onclick={close}>{t('close')}</Button>
      </div>
    {/snippet}
  </Sheet>
{/if}

<style>
  .prompt {
    padding: 8px 16px;
  }
  .foot {
    display: grid;
    gap: 8px;
  }
</style>
