<!-- One utterance of a transcript: playback, text, correction, and taking it into the minutes. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { Action } from '$lib/state/action.svelte';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { clockSeconds } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Field from '$lib/ui/Field.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { fieldValue } from '$texts/vi/edit';
  import { transcription } from '$texts/vi/transcription';
  import { splitDoubtful } from './utterances';
  import type { Notes, SpokenLine } from './types';

  interface Props {
    line: SpokenLine;
    current?: boolean;
    onplay: (line: SpokenLine) => unknown;
    onmend?: (before: string, text: string) => Promise<void>;
    notes?: Notes;
  }
  let { line, current = false, onplay, onmend, notes }: Props = $props();
  const t = texts(transcription);
  const action = new Action();
  let edit = $state.raw<Edit<SpokenLine, { text: string }> | null>(null);
  const correct = () =>
    (edit = new Edit(line, {
      formOf: ({ text }) => ({ text }),
      reload: () => line,
      describe: ({ after }) => fieldValue(line.mended_by || line.name, after),
    }));
  const entry = $derived(notes?.entry(line));

  const save = () =>
    action.run(async () => {
      if (edit?.dirty) await edit.save(async ({ text }, read) => onmend?.(read.text, text));
      edit = null;
    });

  function byKeys(around: HTMLElement) {
    const field = around.querySelector('textarea')!;
    field.focus();
    field.onkeydown = (event) => {
      if (event.isComposing) return; // Telex and VNI end a syllable with these keys
      if (event.key === 'Escape') edit = null;
      if (event.key !== 'Enter') return;
      event.preventDefault();
      void save();
    };
  }
</script>

<li class={{ current }}>
  <div class="row">
    <b>{line.name}</b>
    {#if line.likely}<Chip kind="line">{t(`likely.${line.likely}`)}</Chip>{/if}
  </div>
  {#if line.late}<p class="meta late">{line.late}</p>{/if}
  {#if edit}
    <div {@attach byKeys}>
      <Field
        label={t('mendLabel', { name: line.name })}
        hint={t('mendHint')}
        bind:value={edit.form.text}
        rows={3}
        maxlength={2000}
      />
    </div>
    <OthersChanges {edit} />
  {:else if line.text}
    <p>
      {#each splitDoubtful(line) as piece, n (n)}{#if n % 2}<u>{piece}</u>{:else}{piece}{/if}{/each}
    </p>
  {:else}
    <p class="second">{t('struck')}</p>
  {/if}
  {#if line.mended_by}
    <p class="meta">{t('mended', { name: line.mended_by, heard: line.heard })}</p>
  {/if}
  {#if entry?.outdated}<ErrorText text={t(entry.note ? 'oldNote' : 'oldWork')} />{/if}
  <div class="row">
    <Button small kind="quiet" onclick={() => action.run(async () => onplay(line))}>
      {#snippet icon()}<Play size={18} />{/snippet}
      {t('listen', { time: clockSeconds(new Date(line.from_ms)) })}
    </Button>
    {#if edit}
      <Button small busy={action.busy} onclick={save}>{t('save')}</Button>
      <Button small kind="quiet" onclick={() => (edit = null)}>{t('cancel')}</Button>
    {:else}
      {#if onmend}
        <Button small kind="quiet" onclick={correct}>{t('mend')}</Button>
      {/if}
      {#if entry && !entry.outdated}
        <Chip kind="ok">{t('taken')}</Chip>
      {:else if notes}
        {#each notes.ways(line) as { label, take }, n (label)}
          <Button
            small
            kind={n ? 'quiet' : undefined}
            busy={action.busy}
            onclick={() => action.run(async () => take())}
          >
            {label}
          </Button>
        {/each}
      {/if}
    {/if}
  </div>
  <ErrorText text={action.error} />
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
    padding: 10px 0 10px 12px;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .current {
    box-shadow: inset 4px 0 var(--gold);
  }
  .late {
    font-weight: 600;
    color: var(--warn);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
  }
  u {
    text-decoration: underline dotted var(--warn) 2px;
    text-underline-offset: 5px;
  }
</style>
