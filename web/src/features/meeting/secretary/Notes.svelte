<!-- The notes of one item: the field to write in, and beside it what the log has. -->
<script lang="ts">
  import { clock } from '$lib/i18n/format';
  import { t } from '$texts/vi/chair';
  import { t as course } from '$texts/vi/course';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { itemAtHand } from '../console/work';
  import { isSecret } from '$features/session/types';
  import LiveTranscript from '$features/recordings/transcription/LiveTranscript.svelte';
  import PresentRow from '../texts/PresentRow.svelte';
  import NoteForm from './NoteForm.svelte';
  import NoteRow from './NoteRow.svelte';
  import { NO_ITEM, type Notebook } from './notebook.svelte';
  import { sectionOf } from './notes';

  let { controller, notebook }: { controller: ConsoleController; notebook: Notebook } = $props();
  const view = $derived(controller.view);
  const atHand = $derived(itemAtHand(view)?.id ?? NO_ITEM);
  const item = $derived(notebook.place.value || atHand);
  const section = $derived(sectionOf(view, item === NO_ITEM ? null : item));
  const waiting = $derived(notebook.waiting(item));
  const places = $derived([
    ...view.items.map(({ item: { id, label: number, title } }) => ({
      id,
      label: t('item.named', { number, title }),
    })),
    { id: NO_ITEM, label: t('notes.outside') },
  ]);

  /** Another item was chosen by hand, not merely stayed at while its note was finished. */
  let sought = false;
  function choose(id: string) {
    sought = id !== atHand;
    notebook.place.value = sought ? id : '';
  }
</script>

<div class="notes">
  <div class="writing">
    <select aria-label={t('notes.place')} bind:value={() => item, choose}>
      {#each places as { id, label } (id)}
        <option value={id}>
          {notebook.draft(id)?.text && id !== item ? t('notes.unsaved', { label }) : label}
        </option>
      {/each}
    </select>
    <PresentRow {controller} {item} />
    {#if isSecret(view) || isSecret(view, item)}
      <p>{course('secret.help')}</p>
    {:else if controller.may('note') || notebook.draft(item)}
      <NoteForm
        {controller}
        {notebook}
        {item}
        onwrite={() => (notebook.place.value = item)}
        onsave={() => {
          if (!sought) notebook.place.value = '';
        }}
      />
    {:else}
      <p class="second">{t('notes.not_now')}</p>
    {/if}
  </div>
  <!-- A scrolling region must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section tabindex="0" aria-label={t('notes.written')}>
    <h2>{t('notes.written')}</h2>
    <ul>
      {#each waiting as text, at (at)}
        <li class="waiting" role="status"><b>{t('notes.waiting')}</b> {text}</li>
      {/each}
      {#each section.notes as note (note.id)}<NoteRow {controller} {note} />{/each}
      {#each section.turns as turn (turn.key)}
        <li class="turn">
          <b>{controller.name(turn.person)}</b>
          <span class="meta">
            {turn.ended
              ? t('notes.span', { from: clock(turn.began), to: clock(turn.ended) })
              : t('notes.span.now', { from: clock(turn.began) })}
          </span>
        </li>
        {#each turn.notes as note (note.id)}<NoteRow {controller} {note} />{/each}
      {/each}
    </ul>
    {#if !waiting.length && !section.notes.length && !section.turns.length}
      <p class="meta">{t('notes.none')}</p>
    {/if}
    <LiveTranscript id={view.id} {controller} />
  </section>
</div>

<style>
  .notes {
    flex: 1;
    min-height: 0;
    display: flex;
    overflow-y: auto;
  }
  .writing {
    flex: 3 1 0;
    min-width: 0;
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 12px;
  }
  .writing :global(select) {
    min-height: 48px;
    padding: 0 8px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-small);
    background: var(--surface);
    font-size: 1.0625rem;
    text-overflow: ellipsis;
  }
  .writing > select {
    width: 100%;
    font-weight: 600;
  }
  section {
    position: relative;
    flex: 2 1 0;
    min-width: 0;
    padding: 12px 16px;
    border-left: 1px solid var(--line);
    overflow-y: auto;
    font-size: 1.0625rem;
  }
  section:focus-visible {
    outline-offset: -3px;
  }
  h2 {
    font-size: 1.0625rem;
  }
  ul {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 8px 0;
  }
  .turn {
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
  .waiting {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .waiting b {
    color: var(--warn);
  }
  /* The field fills the page; what is written lies below it. */
  @container writing (max-width: 44rem) {
    .notes {
      display: block;
    }
    .writing {
      min-height: calc(100% - 2.25rem);
      padding: 8px 8px 0;
    }
    section {
      padding-top: 6px;
      border: 0;
      overflow: visible;
    }
  }
</style>
