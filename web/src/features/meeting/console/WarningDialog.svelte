<!-- Says what a command would do to the quorum or a threshold, and puts absence requests to the chair. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController, Warning } from '$features/session/console/controller.svelte';

  let { controller, warning }: { controller: ConsoleController; warning: Warning } = $props();

  function refuse(person: string) {
    warning.answer(false);
    controller.do('mark-absent', { person, with_reason: false, reason: '' });
  }
</script>

<Dialog
  title={t('warning.title')}
  onclose={() => warning.answer(false)}
  onsubmit={() => warning.answer(true)}
>
  <p role="alert"><b>{warning.text}</b></p>
  {#each warning.unanswered as id (id)}
    <div>
      <span id="absence-{id}">{controller.name(id)}: “{controller.person(id)?.reason}”</span>
      <Button small aria-describedby="absence-{id}" onclick={() => refuse(id)}>
        {t('warning.refuse')}
      </Button>
    </div>
  {/each}
  {#snippet foot()}
    <Button onclick={() => warning.answer(false)}>{t('ask.cancel')}</Button>
    <Button kind="primary" type="submit">
      {t(warning.unanswered.length ? 'warning.excuse' : 'warning.proceed')}
    </Button>
  {/snippet}
</Dialog>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0.5rem;
    overflow-wrap: anywhere;
  }
</style>
