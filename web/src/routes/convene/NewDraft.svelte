<!-- The page that creates a draft session. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { SessionBody } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { go } from '$lib/router.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import { convene } from '$texts/vi/convene';
  import { localTime, usualAgenda, type Draft } from './agenda';
  import DraftForm from './DraftForm.svelte';

  let { cell }: { cell: string } = $props();
  const t = texts(convene);

  /** Day 03 of a month is the Party's session day: the next one, in the evening. */
  function nextThird(): string {
    const [year, month, date] = localTime(new Date()).split(/\D/).map(Number);
    const third = new Date(Date.UTC(year!, month! - (date! < 3 ? 1 : 0), 3));
    return `${third.toISOString().slice(0, 10)}T19:30`;
  }
  const starts = nextThird();
  const draft: Draft = {
    title: t('draft.name.value', { month: Number(starts.slice(5, 7)), year: starts.slice(0, 4) }),
    starts,
    place: '',
    mode: 'hybrid',
    kind: 'monthly',
    participants: [],
    lines: usualAgenda(),
  };

  async function save(body: SessionBody) {
    const made = await post(`/api/cells/${cell}/sessions`, body);
    go(`/phien/${made.id}/chuan-bi`, { replace: true });
  }
</script>

<svelte:head><title>{t('draft.title.new')}</title></svelte:head>
<WorkHeader title={t('draft.title.new')} back="/chi-bo/{cell}" />
<main><DraftForm {cell} from={draft} {save} /></main>

<style>
  main {
    flex: 1;
    width: 100%;
    max-width: 860px;
    margin: 0 auto;
    padding: 20px var(--side) 40px;
  }
</style>
