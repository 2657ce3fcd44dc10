<!-- For a member: what the session has given and scored, and reserving an opinion. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SessionView } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { t } from '$texts/vi/course';
  import Earlier from './Earlier.svelte';
  import Entered from './Entered.svelte';
  import { outvoted } from './in-room';
  import ReserveDialog from './ReserveDialog.svelte';
  import Score from '$features/notebook/score/Score.svelte';

  interface Props {
    live: LiveSession;
    view: SessionView;
    above: Snippet;
    open: 'work' | 'reserve';
    onclose: () => void;
  }
  let { live, view, above, open, onclose }: Props = $props();
  const work = $derived(view.work);
  let reserved = $state(false);
</script>

{#if open === 'work'}
  <Sheet label={t('work.title')} title {above} {onclose}>
    <section>
      <Entered {work} />
      <Earlier session={view.id} tasks={work.reviewed} answers={work.answers} />
      {#if work.score}<h2>{t('score.title')}</h2>
        <Score score={work.score} />{/if}
    </section>
  </Sheet>
{:else if reserved}
  <Sheet label={t('reserve.open')} title {above} {onclose}>
    <p role="status">{t('reserve.done')}</p>
  </Sheet>
{:else}
  <ReserveDialog
    {live}
    {view}
    items={outvoted(view)}
    onclose={(done) => (done ? (reserved = true) : onclose())}
  />
{/if}

<style>
  section {
    display: grid;
    gap: 14px;
  }
</style>
