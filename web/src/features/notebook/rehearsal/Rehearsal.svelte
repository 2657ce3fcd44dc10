<!-- The page on which a leader starts a rehearsal, members join it, and its results are read. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { clock } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import SpacedCard from '$lib/ui/SpacedCard.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/rehearsal';
  import { loadLatest, REFRESH_MS, wayIn } from './latest';
  import Results from './Results.svelte';
  import Share from './Share.svelte';

  const latest = resource(loadLatest).poll(REFRESH_MS);
  const action = new Action();
  let ending = $state(false);

  const start = () =>
    action.run(async () => (latest.value = await post(`/api/cells/${cell.id}/rehearsal`)));

  async function end() {
    latest.value = await post(`/api/cells/${cell.id}/rehearsal/end`);
    ending = false;
  }
</script>

<svelte:head><title>{t('title')}</title></svelte:head>
<main class="page">
  <h1>{t('title')}</h1>
  <Loaded of={latest}>
    {#snippet children({ rehearsal })}
      <SpacedCard>
        {#if rehearsal && !rehearsal.over}
          <h2>{t('running')}</h2>
          <p class="second">{t('nothing')} {t('until', { time: clock(rehearsal.ends_at) })}</p>
          <Button kind="primary" wide href={wayIn(rehearsal)}>
            {t(rehearsal.i_chair ? 'lead' : 'join')}
          </Button>
          {#if cell.leads}
            <Share until={rehearsal.ends_at} />
            <Button kind="quiet" wide onclick={() => (ending = true)}>{t('end')}</Button>
          {/if}
        {:else}
          {#if rehearsal}
            <h2>{t('over')}</h2>
            <p class="second">{rehearsal.end_reason} {t('over.kept')}</p>
          {:else if cell.leads}
            <p>{t('about')}</p>
            <p class="second">{t('nothing')} {t('needs')}</p>
          {:else}
            <p>{t('none')}</p>
          {/if}
          {#if cell.leads}
            <Button kind={rehearsal ? 'second' : 'primary'} wide busy={action.busy} onclick={start}>
              {t(rehearsal ? 'again' : 'start')}
            </Button>
            <ErrorText text={action.error} />
          {/if}
        {/if}
      </SpacedCard>
      {#if rehearsal && (cell.leads || rehearsal.people[0]?.joined)}
        <h2>{t('results')}</h2>
        <Results people={rehearsal.people} />
      {/if}
    {/snippet}
  </Loaded>
</main>

{#if ending}
  <FormDialog
    title={t('end')}
    act={t('end')}
    cancel={t('cancel')}
    onact={end}
    onclose={() => (ending = false)}
  >
    <p>{t('end.ask')}</p>
  </FormDialog>
{/if}
