<!-- Each turn at the floor with its notes, newest item first, and a place to write beside it. -->
<script lang="ts">
  import NotebookPen from '@lucide/svelte/icons/notebook-pen';
  import type { Note } from '$lib/api/types';
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Panel from '../chair/panels/Panel.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '../chair/controller.svelte';
  import NoteForm from './NoteForm.svelte';
  import { notesOfNoItem, sectionsOf } from './notes';
  import { isSecret } from '../course/types';
  import NoteRow from './NoteRow.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  /** Which place is being written at: a turn's key, or an item's id. */
  let writing = $state('');
  const sections = $derived(
    sectionsOf(controller.view)
      .filter((one) => !isSecret(controller.view, one.state.item.id))
      .reverse(),
  );
  const outside = $derived(notesOfNoItem(controller.view));
  const OUTSIDE = 'outside';
</script>

{#snippet written(notes: Note[])}
  {#if notes.length}
    <ul class="notes">
      {#each notes as note (note.id)}
        <NoteRow {controller} {note} />
      {/each}
    </ul>
  {/if}
{/snippet}

<Panel title={t('notes.title')}>
  {#if outside.length || (controller.view.stage === 'minutes' && controller.may('note'))}
    <section>
      <header>
        <h3>{t('notes.outside.title')}</h3>
        {#if controller.may('note')}
          <Button small kind="quiet" onclick={() => (writing = OUTSIDE)}>
            {t('notes.outside')}
          </Button>
        {/if}
      </header>
      {#if writing === OUTSIDE}
        <NoteForm {controller} item={null} onclose={() => (writing = '')} />
      {/if}
      {@render written(outside)}
    </section>
  {/if}
  {#each sections as section (section.state.item.id)}
    {@const item = section.state.item}
    <section>
      <header>
        <h3>{t('notes.by_item', { number: item.number, title: item.title })}</h3>
        {#if controller.may('note')}
          <Button small kind="quiet" onclick={() => (writing = item.id)}>{t('notes.item')}</Button>
        {/if}
      </header>
      {#if writing === item.id}
        <NoteForm {controller} item={item.id} onclose={() => (writing = '')} />
      {/if}
      {@render written(section.notes)}
      {#if section.turns.length}
        <ul>
          {#each section.turns as turn (turn.key)}
            <li class="turn">
              <div class="row">
                <div>
                  <b>{controller.name(turn.person)}</b>
                  <span class="meta">
                    {turn.ended
                      ? t('notes.span', { from: clock(turn.began), to: clock(turn.ended) })
                      : t('notes.span.now', { from: clock(turn.began) })}
                  </span>
                </div>
                {#if controller.may('note')}
                  <Button small onclick={() => (writing = turn.key)}>
                    {#snippet icon()}<NotebookPen size={20} />{/snippet}
                    {t('notes.write')}<span class="sr"> {controller.name(turn.person)}</span>
                  </Button>
                {/if}
              </div>
              {@render written(turn.notes)}
              {#if writing === turn.key}
                <NoteForm
                  {controller}
                  item={item.id}
                  person={turn.person}
                  onclose={() => (writing = '')}
                />
              {/if}
            </li>
          {/each}
        </ul>
      {:else}
        <p class="meta">{t('notes.contributions.none')}</p>
      {/if}
    </section>
  {:else}
    <p class="second">{t('notes.none')}</p>
  {/each}
</Panel>

<style>
  section + section {
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  header,
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
  }
  .row > div {
    display: flex;
    flex-direction: column;
  }
  .turn {
    padding: 10px 0;
  }
  .notes {
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 8px 0 0 16px;
    border-left: 3px solid var(--line);
  }
</style>
