<!-- The secretary's draft. Nothing of it comes into the minutes but by a press. -->
<script lang="ts">
  import { Refused } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { words } from '$texts/vi/words';
  import type { Desk } from '../chair/desk.svelte';
  import Panel from '../chair/panels/Panel.svelte';
  import { asSentence } from './lines';
  import Lines from './Lines.svelte';
  import { offer } from './offer.svelte';
  import { Reading } from './reading.svelte';
  import type { Notes, SpokenLine } from './types';

  let { id, desk }: { id: string; desk: Desk } = $props();
  const t = texts(words);
  // svelte-ignore state_referenced_locally
  const reading = new Reading(`/api/sessions/${id}/heard`);
  const sound = new Audio();
  const drafts = $derived(!!offer.of(id)?.recognised && desk.may('note'));
  $effect(() => (drafts ? reading.follow(true) : undefined));
  $effect(() => () => sound.pause());

  async function play(line: SpokenLine) {
    sound.src = `${reading.path}/lines/${line.id}/sound`;
    await sound.play().catch((error: Error) => {
      if (error.name !== 'AbortError') throw new Refused('network', t('unplayed'));
    });
  }

  const notes: Notes = {
    has: (line) =>
      desk.view.work.petitions.some((one) => one.text === asSentence(line.text)) ||
      desk.view.notes.some(
        (note) =>
          note.item_id === line.item &&
          note.person === line.person &&
          note.text === asSentence(line.text),
      ),
    async take({ item, person, text, likely }) {
      const kind = likely === 'task' ? 'task' : 'opinion';
      const said = { person, text: asSentence(text) };
      if (likely === 'petition' && desk.may('petition')) await desk.send('petition', said);
      else await desk.send('note', { ...said, item, kind });
    },
  };
</script>

{#if drafts}
  <Panel title={t('title')}>
    <Lines {reading} current={reading.words?.lines.at(-1)} mends onplay={play} {notes} />
  </Panel>
{/if}
