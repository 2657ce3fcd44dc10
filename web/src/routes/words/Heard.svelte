<!-- The secretary's draft. Nothing of it comes into the minutes but by a press. -->
<script lang="ts">
  import { ApiError } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { words } from '$texts/vi/words';
  import type { Desk } from '../chair/desk.svelte';
  import Panel from '../chair/panels/Panel.svelte';
  import TaskDialog from '../course/TaskDialog.svelte';
  import { asSentence } from './lines';
  import Lines from './Lines.svelte';
  import { offer } from './offer.svelte';
  import { Reading } from './reading.svelte';
  import { Taken } from './taken';
  import { taskOf } from './task';
  import type { Notes, SpokenLine } from './types';

  const SCRIBE_EVERY_MS = 10_000;
  let { id, desk }: { id: string; desk: Desk } = $props();
  const t = texts(words);

  const sound = new Audio();
  let begun = $state.raw<{ text: string; person: string; due: string }>();
  const drafts = $derived(!!offer.of(id)?.recognised && desk.may('note'));
  const path = $derived(`/api/sessions/${id}/heard` as const);
  const reading = new Reading(() => path, { enabled: () => drafts, growing: true });
  offer.status.poll(() => drafts && SCRIBE_EVERY_MS);
  $effect(() => () => sound.pause());

  async function play(line: SpokenLine) {
    sound.src = `${path}/lines/${line.id}/sound`;
    await sound.play().catch((error: Error) => {
      if (error.name !== 'AbortError') throw new ApiError('network', t('unplayed'));
    });
  }

  const taken = new Taken();
  const notes: Notes = {
    entry: (line) => taken.find(desk.view, line),
    ways(line) {
      const entry = notes.entry(line);
      if (entry?.outdated && entry.note) {
        const body = { note: entry.note, text: line.text && asSentence(line.text) };
        return [{ label: t('takeMended'), take: () => desk.send('correct-note', body) }];
      }
      if (entry || !line.text) return [];
      const said = { person: line.person, text: asSentence(line.text) };
      const note = () => desk.send('note', { ...said, item: line.item, kind: 'opinion' });
      const otherwise = { label: t('takeOpinion'), take: note };
      if (line.likely === 'task' && desk.may('give-task')) return [...asTask(line), otherwise];
      if (line.likely === 'petition' && desk.may('petition'))
        return [{ label: t('takePetition'), take: () => desk.send('petition', said) }, otherwise];
      return [{ label: t('take'), take: note }];
    },
  };

  /** One press where the words say who and by when; the button shows both. */
  function asTask(line: SpokenLine) {
    const task = { ...taskOf(line, desk.view.people), text: asSentence(line.text) };
    const name = desk.view.people.find((one) => one.id === task.person)?.name;
    const ask = () => (begun = task);
    if (!name || !task.due) return [{ label: t('beginTask'), take: ask }];
    return [
      {
        label: t('takeTask', { name, due: day(task.due) }),
        take: () => desk.send('give-task', task),
      },
      { label: t('changeTask'), take: ask },
    ];
  }
</script>

{#if drafts}
  <Panel title={t('title')}>
    <ErrorText
      text={offer.of(id)?.stopped ? t('stopped') : reading.error ? '' : offer.status.error}
    />
    <Lines {reading} current={reading.words?.lines.at(-1)} mends onplay={play} {notes} />
  </Panel>
  {#if begun}<TaskDialog {desk} {begun} onclose={() => (begun = undefined)} />{/if}
{/if}
