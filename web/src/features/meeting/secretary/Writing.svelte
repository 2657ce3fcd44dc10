<!-- The minute-taker's page: notes, the draft resolution, and the minutes as they grow. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import { t } from '$texts/vi/chair';
  import { t as check } from '$texts/vi/closing-check';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Minutes from '../console/panels/Minutes.svelte';
  import Scroll from '../console/Scroll.svelte';
  import { unsavedOf } from '../resolution/unsaved.svelte';
  import type { Notebook } from './notebook.svelte';
  import Notes from './Notes.svelte';
  import ClosingCheck from '../followup/ClosingCheck.svelte';

  interface Props {
    controller: ConsoleController;
    live: LiveSession;
    notebook: Notebook;
  }
  let { controller, live, notebook }: Props = $props();
  // After a reload, unsaved words of the draft are in sight again.
  // svelte-ignore state_referenced_locally
  let tab = $state<'notes' | 'draft' | 'minutes' | 'check'>(
    unsavedOf(live).value ? 'draft' : 'notes',
  );
  const tabs = $derived(
    (['notes', 'draft', 'minutes', 'check'] as const)
      .filter((value) => value !== 'check' || controller.view.check)
      .map((value) => ({
        value,
        label: t(`writing.${value}`),
      })),
  );
  const unnoted = $derived(
    controller.view.check?.without_notes.map((id) => controller.item(id)?.item.label).join(', '),
  );
  $effect(() => {
    if (tab === 'check' && !controller.view.check) tab = 'notes';
  });
  // The text that is read must be in sight before it is approved.
  const reading = $derived(controller.view.next.act?.command === 'agree-minutes');
  $effect(() => {
    if (reading && untrack(() => tab) === 'check') tab = 'minutes';
  });
</script>

<div class="page-of-writing">
  <Tabs label={t('writing')} panel="writing" {tabs} bind:value={tab} />
  {#if unnoted && tab !== 'check'}<p role="status">
      {check('notes.open', { items: unnoted })}
    </p>{/if}
  <div role="tabpanel" id="writing-{tab}" aria-labelledby="writing-tab-{tab}">
    {#if tab === 'notes'}
      <Notes {controller} {notebook} />
    {:else if tab === 'draft'}
      <Lazy of={() => import('../resolution/DraftStage.svelte')} given={{ live }} />
    {:else if tab === 'check'}
      <Scroll label={t('writing.check')}><ClosingCheck {controller} /></Scroll>
    {:else}
      <Scroll label={t('writing.minutes')}><Minutes {controller} /></Scroll>
    {/if}
  </div>
</div>

<style>
  div {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    background: var(--surface);
  }
  p {
    padding: 4px 12px;
    background: var(--warn-tint);
  }
  .page-of-writing {
    container: writing / inline-size;
  }
</style>
