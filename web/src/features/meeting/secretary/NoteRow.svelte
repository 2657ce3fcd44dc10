<!-- One note, when it was said, and the way to correct it. -->
<script lang="ts">
  import type { Note } from '$lib/api/types';
  import { clock } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t as chair } from '$texts/vi/chair';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import CorrectDialog from './CorrectDialog.svelte';

  let { controller, note }: { controller: ConsoleController; note: Note } = $props();
  /** Only the cell's leaders may open a recording. */
  const hears = $derived(
    controller.view.mode !== 'in_room' && (self.has('secretary') || self.has('deputy')),
  );
  const moment = $derived(Date.parse(note.said_at ?? note.at));
</script>

<li>
  <p>
    <b>
      {chair(`notes.kind.${note.kind}`)}{note.person && !note.said_at
        ? `, ${controller.name(note.person)}`
        : ''}:
    </b>
    <span class="typed">{note.text}</span>
    <span class="meta">
      {note.own
        ? t('note.own')
        : note.said_at
          ? t('note.said', { time: clock(note.said_at) })
          : clock(note.at)}
    </span>
  </p>
  {#if hears && !note.own}
    <Button
      small
      kind="quiet"
      onclick={() => window.open(`/phien/${controller.view.id}/ban-ghi?luc=${moment}`, '_blank')}
    >
      {t('note.hear')}
    </Button>
  {/if}
  {#if controller.may('correct-note') && !note.own}
    <Button
      small
      kind="quiet"
      onclick={() => (controller.form = { Form: CorrectDialog, given: { note } })}
    >
      {t('note.correct')}
    </Button>
  {/if}
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  p {
    flex: 1 1 220px;
    overflow-wrap: anywhere;
  }
  .typed {
    white-space: pre-line;
  }
</style>
