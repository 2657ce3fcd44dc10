<!-- The page of a member's own self-assessment: its form, or how to hand it in on paper. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import SpacedCard from '$lib/ui/SpacedCard.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/review';
  import AssessmentForm from './AssessmentForm.svelte';
  import AssessmentText from './AssessmentText.svelte';
  import { LEVELS, PARTS } from './review';

  const mine = resource(() => get(`/api/cells/${cell.id}/self-assessment`));
  const year = $derived(mine.value?.assessment?.year);
  const title = $derived(year ? t('own.title', { year }) : t('own.untitled'));
</script>

<svelte:head><title>{title}</title></svelte:head>
<main class="page">
  <h1>{title}</h1>
  <Loaded of={mine}>
    {#snippet children({ assessment: own })}
      {#if !own || !own.expected}
        <p>{t(own ? 'own.not_expected' : 'own.none')}</p>
      {:else}
        {#if own.on_paper}<Banner kind="ok" title={t('paper.received')} />
        {:else if !own.closed}<p><b>{t('due.on', { day: day(own.due_on) })}</b></p>{/if}
        {#if own.closed}
          <p>{t('own.closed')}</p>
          {#if (!own.handed_at || own.changed) && Object.values(own.text).some(Boolean)}<p
              class="second"
            >
              {t('own.unsent')}
            </p>{/if}
          <AssessmentText text={own.text} />
        {:else if !own.barred}
          <AssessmentForm from={own} />
        {:else if !own.on_paper}
          <p>{t('barred.member')}</p>
          <SpacedCard>
            <ol>
              {#each PARTS as part (part)}<li>{t(part)}</li>{/each}
              <li>
                {t('level')}:
                <ul class="second">
                  {#each LEVELS as level (level)}<li>{t(level)}</li>{/each}
                </ul>
              </li>
            </ol>
          </SpacedCard>
        {/if}
      {/if}
    {/snippet}
  </Loaded>
</main>

<style>
  ol {
    display: grid;
    gap: 8px;
    padding-left: 1.4em;
    list-style: decimal;
  }
  ul {
    padding-left: 1em;
    list-style: disc;
  }
</style>
