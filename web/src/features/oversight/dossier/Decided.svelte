<!-- The bar of an accepted or returned dossier. It leads on to the next one that awaits review. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { Dossier } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { desk } from '$texts/vi/desk';
  import { dispatches } from '$texts/vi/dispatches';
  import { pendingRows, rowPage } from '../portal/rows';

  let { dossier, onconclude }: { dossier: Dossier; onconclude: () => void } = $props();
  const t = texts(desk);
  const board = resource(() => get('/api/officer/board'));
  const others = $derived(
    pendingRows(board.value).filter(({ session_id }) => session_id !== dossier.session_id),
  );
  const next = $derived(others[0]);

  const reviewer = $derived.by(() => {
    const { reviewed_by: name, reviewed_at: at } = dossier;
    return name && at ? t('dossier.reviewed', { name, time: clock(at), day: day(at) }) : '';
  });
  const outlook = $derived.by(() => {
    if (next) return t('dossier.next.cell', { cell: next.name });
    return board.value ? t('dossier.next.none') : board.error;
  });
</script>

<NextStepBar
  title={dossier.state === 'accepted' ? t('dossier.accepted') : t('dossier.returned')}
  detail={[reviewer, dossier.review_note].filter(Boolean).join(' ')}
>
  <p class={['meta', { next }]}>{outlook}</p>
  {#snippet step()}
    <Button onclick={onconclude}>{texts(dispatches)('conclude')}</Button>
    {#if next}
      <Button kind="primary" href={rowPage(next)}>{t('dossier.next', { n: others.length })}</Button>
    {/if}
  {/snippet}
</NextStepBar>

<style>
  @media (max-width: 599px) {
    .next {
      display: none;
    }
  }
</style>
