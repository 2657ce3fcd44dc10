<!-- The stage's content during a recess, with the draft resolution of the item that follows. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { t } from '$texts/vi/recess';
  import type { ContentProps } from '../stage/content';
  import { stepAfterRecess } from './recess';
  import RecessScreen from './RecessScreen.svelte';

  let { live, passive = false }: ContentProps = $props();
  const view = $derived(live.view!);
  const next = $derived(stepAfterRecess(view));
  const draft = $derived(view.drafts?.find(({ id }) => id === next.itemId));
  let readingDraft = $state(false);
</script>

{#if view.recess}
  <RecessScreen
    recess={view.recess}
    now={() => live.now()}
    next={next.title}
    recorded={!passive && view.recorder.state !== 'off'}
    large={passive}
  >
    {#if draft && !passive}
      <Button wide onclick={() => (readingDraft = true)}>{t('readDraft')}</Button>
    {/if}
  </RecessScreen>
{/if}
{#if readingDraft && draft}
  {const { title, title_runs: titleRuns, parts, tasks } = $derived(draft)}
  <Dialog title={next.title} wide pinned onclose={() => (readingDraft = false)}>
    <Lazy
      of={() => import('$features/session/draft/DraftText.svelte')}
      given={{ title, titleRuns, parts, tasks }}
    />
    {#snippet foot(close)}<Button small onclick={close}>{t('close')}</Button>{/snippet}
  </Dialog>
{/if}
