<!-- A body's month: its figures, then the bodies and cells directly below it. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import { writtenMonth } from '$lib/i18n/month';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import { t } from '$texts/vi/monthly';
  import ReportSections from '../desk/ReportSections.svelte';
  import { useInbox } from '../inbox/inbox.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import Bodies from './Bodies.svelte';
  import Cells from './Cells.svelte';
  import Figures from './Figures.svelte';
  import { bodyPage, draftPage, monthAtHand, monthUrl, shifted, thisMonth } from './month';
  import { dueTasks } from './tasks';
  import Versions from './Versions.svelte';

  let { body = '' }: { body?: string } = $props();
  const own = resource(() => get('/api/officer/own-bodies'));
  const id = $derived(body || own.value?.bodies[0]?.id || '');
  const month = $derived(monthAtHand());
  const found = resource(() => (id ? get(monthUrl(id, month)) : null), { clear: true });
  found.poll(() => !!found.value?.summaries.some((one) => one.delivery === 'waiting') && 5000);
  const mine = $derived(!!found.value?.own);
  const due = useInbox().summaries;
  const sections = $derived(
    (own.value?.bodies ?? []).map((one) => ({
      href: bodyPage(one.id, month),
      label: one.name,
      current: one.id === id,
    })),
  );
</script>

<WorkPage title={found.value?.name ?? t('title')}>
  <ReportSections period={month} />
  <ErrorText text={own.error} />
  <Sections label={t('title')} {sections} />
  {#if found.value?.above.length}
    <nav aria-label={t('path')}>
      {#each found.value.above as one (one.id)}
        <a href={bodyPage(one.id, month)}><ChevronLeft size={20} />{one.name}</a>
      {/each}
    </nav>
  {/if}
  <header>
    <nav aria-label={t('months')}>
      <a href={bodyPage(id, shifted(month, -1))} aria-label={t('month.before')}>
        <ChevronLeft size={24} />
      </a>
      <h2>{t('month', { month: writtenMonth(month) })}</h2>
      {#if month < thisMonth()}
        <a href={bodyPage(id, shifted(month, 1))} aria-label={t('month.after')}>
          <ChevronRight size={24} />
        </a>
      {/if}
    </nav>
    {#if mine && found.value?.exists}
      <Button small href={draftPage(id, month)}>
        {t(found.value.summaries.length ? 'summary.correct' : 'summary.write')}
      </Button>
    {/if}
  </header>
  {#each dueTasks(due.value).filter((one) => one.body === id) as task (task.href)}
    <Banner title={task.words}>
      {#snippet action()}<Button small href={task.href}>{t('task.open')}</Button>{/snippet}
    </Banner>
  {/each}
  <Loaded of={found}>
    {#snippet children(shown)}
      {#if shown.merged.length}
        <nav aria-label={t('merged')}>
          {t('merged')}
          {#each shown.merged as one (one.id)}<a href={bodyPage(one.id, month)}>
              {one.name}
            </a>{/each}
        </nav>
      {/if}
      <Versions {shown} />
      {#if shown.counts.bodies_missing}
        <Banner
          title={shown.remote && !shown.summaries.length
            ? t('missing.own')
            : t('missing', { n: shown.counts.bodies_missing })}
        />
      {/if}
      {#if !shown.exists}
        <p>{t('absent')}</p>
      {:else if shown.counts.cells || shown.counts.sessions}
        <Figures {shown} />
      {:else if !shown.counts.bodies_missing}
        <p class="second">{t('cells.none')}</p>
      {/if}
      {#if shown.bodies.length}<Bodies {shown} />{/if}
      {#if shown.cells.length}
        <Cells cells={shown.cells} of={shown.name} onchange={found.reload} />
      {/if}
    {/snippet}
  </Loaded>
</WorkPage>

<style>
  header,
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
  }
  header nav {
    flex: 1 1 auto;
    gap: 0;
  }
  nav a {
    display: flex;
    align-items: center;
    justify-content: center;
    min-width: 48px;
    min-height: 48px;
  }
</style>
