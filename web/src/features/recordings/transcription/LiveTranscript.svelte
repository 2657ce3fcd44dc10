<!-- The live transcript in the secretary's console. Text enters the minutes only by a press. -->
<script lang="ts">
  import { ApiError } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { transcription } from '$texts/vi/transcription';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import TaskDialog from '$features/session/console/TaskDialog.svelte';
  import { asSentence } from './utterances';
  import Utterances from './Utterances.svelte';
  import { availability } from './availability.svelte';
  import { TranscriptStore } from './store.svelte';
  import { Taken } from './taken';
  import { taskOf } from './task';
  import type { Notes, SpokenLine } from './types';

  const SCRIBE_EVERY_MS = 10_000;
  let { id, controller }: { id: string; controller: ConsoleController } = $props();
  const t = texts(transcription);

  const sound = new Audio();
  let begun = $state.raw<{ text: string; person: string; due: string }>();
  const drafts = $derived(!!availability.of(id)?.recognised && controller.may('note'));
  const path = $derived(`/api/sessions/${id}/heard` as const);
  const transcript = new TranscriptStore(() => path, { enabled: () => drafts, growing: true });
  availability.status.poll(() => drafts && SCRIBE_EVERY_MS);
  $effect(() => () => sound.pause());

  async function play(line: SpokenLine) {
    sound.src = `${path}/lines/${line.id}/sound`;
    await sound.play().catch((error: Error) => {
      if (error.name !== 'AbortError') throw new ApiError('network', t('unplayed'));
    });
  }

  const taken = new Taken();
  const notes: Notes = {
    entry: (line) => taken.find(controller.view, line),
    ways(line) {
      const entry = notes.entry(line);
      if (entry?.outdated && entry.note) {
        const body = { note: entry.note, text: line.text && asSentence(line.text) };
        return [{ label: t('takeMended'), take: () => controller.send('correct-note', body) }];
      }
      if (entry || !line.text) return [];
      const said = { person: line.person, text: asSentence(line.text) };
      const note = () => controller.send('note', { ...said, item: line.item, kind: 'opinion' });
      const otherwise = { label: t('takeOpinion'), take: note };
      if (line.likely === 'task' && controller.may('give-task'))
        return [...asTask(line), otherwise];
      if (line.likely === 'petition' && controller.may('petition'))
        return [
          { label: t('takePetition'), take: () => controller.send('petition', said) },
          otherwise,
        ];
      return [{ label: t('take'), take: note }];
    },
  };

  /** One press where the words say who and by when; the button shows both. */
  function asTask(line: SpokenLine) {
    const task = { ...taskOf(line, controller.view.people), text: asSentence(line.text) };
    const name = controller.view.people.find((one) => one.id === task.person)?.name;
    const ask = () => (begun = task);
    if (!name || !task.due) return [{ label: t('beginTask'), take: ask }];
    return [
      {
        label: t('takeTask', { name, due: day(task.due) }),
        take: () => controller.send('give-task', task),
      },
      { label: t('changeTask'), take: ask },
    ];
  }
</script>

{#if drafts}
  <Panel title={t('title')}>
    <ErrorText
      text={availability.of(id)?.stopped
        ? t('stopped')
        : transcript.error
          ? ''
          : availability.status.error}
    />
    <Utterances {transcript} current={transcript.words?.lines.at(-1)} mends onplay={play} {notes} />
  </Panel>
  {#if begun}<TaskDialog {controller} {begun} onclose={() => (begun = undefined)} />{/if}
{/if}
