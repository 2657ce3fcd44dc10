<!-- Asks the chair for the length of a recess. Pressing a length begins the recess. -->
<script lang="ts">
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { t } from '$texts/vi/recess';

  let { controller }: { controller: ConsoleController } = $props();
  const LENGTHS_IN_MINUTES = [5, 10, 15, 30];
  const endOf = (minutes: number) => clock(new Date(controller.now + minutes * 60_000));
</script>

<Dialog title={t('question')} onclose={() => (controller.asking = null)}>
  <div>
    {#each LENGTHS_IN_MINUTES as minutes (minutes)}
      <Button busy={!!controller.sending} onclick={() => controller.answer({ minutes })}>
        {t('minutes', { n: minutes })}
        <small>{t('until', { time: endOf(minutes) })}</small>
      </Button>
    {/each}
  </div>
  <ErrorText text={controller.refused} />
  {#snippet foot(close)}<Button kind="quiet" onclick={close}>{t('cancel')}</Button>{/snippet}
</Dialog>

<style>
  div {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 12px;
  }
  small {
    display: block;
    color: var(--ink-2);
    font-size: 1rem;
    font-weight: 400;
  }
</style>
