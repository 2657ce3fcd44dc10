<!-- The page that creates a draft session. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { SessionBody } from '$lib/api/types';
  import { cell as own } from '$lib/cell.svelte';
  import { texts } from '$lib/i18n';
  import { go } from '$lib/router.svelte';
  import { convene } from '$texts/vi/convene';
  import ForLeaders from '../cell/ForLeaders.svelte';
  import { localTime, usualAgenda, type Draft } from './agenda';
  import DraftForm from './DraftForm.svelte';

  const cell = own.id;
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
    go(`/phien/${made.id}`, { replace: true });
  }
</script>

<svelte:head><title>{t('draft.title.new')}</title></svelte:head>
<main class="page">
  <h1>{t('draft.title.new')}</h1>
  <ForLeaders><DraftForm {cell} from={draft} {save} /></ForLeaders>
</main>

<style>
  main {
    max-width: 860px;
  }
</style>
