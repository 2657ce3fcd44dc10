<!-- The page that creates a draft session. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { SessionBody } from '$lib/api/types';
  import { cell as own } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { go } from '$lib/browser/router.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { convene, forRecord } from '$texts/vi/convene';
  import ForLeaders from '$lib/ui/ForLeaders.svelte';
  import { localTime } from '$lib/ui/date-input';
  import { usualAgenda, type Draft } from '$features/session/agenda';
  import DraftForm from './DraftForm.svelte';
  import SaveBar from './SaveBar.svelte';
  import { TO_CONVENE } from './to-convene';

  let form = $state<DraftForm>();
  let convening = false;
  const cell = own.id;
  const t = texts(convene);

  const month = resource(() => (own.leads ? get(`/api/cells/${cell}/month`) : null));

  function usualDraft(startsAt: string): Draft {
    const starts = localTime(new Date(startsAt));
    return {
      title: forRecord('draft.name.value', {
        month: Number(starts.slice(5, 7)),
        year: starts.slice(0, 4),
      }),
      starts,
      month: starts.slice(0, 7),
      place: '',
      mode: 'hybrid',
      kind: 'monthly',
      participants: [],
      chair: '',
      minuteTaker: '',
      lines: usualAgenda(),
    };
  }

  async function save(body: SessionBody) {
    const made = await post(`/api/cells/${cell}/sessions`, body);
    go(`/phien/${made.id}${convening ? TO_CONVENE : ''}`, { replace: true });
  }

  async function saveAndConvene() {
    convening = true;
    await form?.saveNow();
    convening = false;
  }
</script>

<svelte:head><title>{t('draft.title.new')}</title></svelte:head>
<main class="page">
  <h1>{t('draft.title.new')}</h1>
  <ForLeaders>
    <Loaded of={month}>
      {#snippet children({ next_starts_at })}<DraftForm
          bind:this={form}
          {cell}
          from={usualDraft(next_starts_at)}
          {save}
        />{/snippet}
    </Loaded>
  </ForLeaders>
</main>
{#if form}<SaveBar title={t('draft.save.first')} {form} onconvene={saveAndConvene} />{/if}

<style>
  main {
    max-width: 1366px;
  }
</style>
