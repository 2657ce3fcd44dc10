<!-- A leader's first page: the month's tasks, the session, and what needs attention. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { monthName } from '$lib/i18n/month';
  import { resource } from '$lib/state/resource.svelte';
  import { go } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import type { Step } from '$lib/ui/steps';
  import { cellPages } from '$texts/vi/cell-pages';
  import { month } from '$texts/vi/month';
  import { Recoveries } from '$features/accounts/recovery/recoveries.svelte';
  import RecoveryRequests from '$features/accounts/recovery/RecoveryRequests.svelte';
  import CopyDialog from '$features/meeting/convening/CopyDialog.svelte';
  import OwnAction from './OwnAction.svelte';
  import Unread from '$features/notebook/notices/Unread.svelte';
  import Running from '$features/notebook/rehearsal/Running.svelte';
  import Due from '$features/notebook/review/Due.svelte';
  import Attention from '$features/notebook/checklist/Attention.svelte';
  import SessionCard from '$features/notebook/checklist/SessionCard.svelte';
  import TaskList from '$features/notebook/checklist/TaskList.svelte';
  import type { MonthTask } from '$lib/api/types';

  const t = texts(month);
  const loaded = resource(() => get(`/api/cells/${cell.id}/month`));
  const view = $derived(loaded.value);
  loaded.poll(() => (view?.session?.stage === 'closed' ? 10_000 : 30_000));
  const recoveries = new Recoveries(10_000);
  /** Somebody waits for this leader's approval, which is then the page's one next step. */
  const isAsked = $derived(recoveries.toDecide.length > 0);
  /** A new cell's first step that comes before the month's own. */
  let firstStep = $state.raw<Step | undefined>();
  const counted = $derived(view?.tasks.filter((task) => task.key !== 'next') ?? []);
  const offered = $derived(view?.tasks.find((task) => task.key === view.step?.task));
  const title = $derived(
    view
      ? t('title', { month: monthName(Number(view.month.slice(5))), year: view.month.slice(0, 4) })
      : t('place'),
  );

  let unread = $state(0);
  const isConvened = $derived(view?.session?.stage === 'convened');
  const others = $derived([
    ...(isConvened ? [{ href: '/dang-vien/vao-duoc', label: texts(cellPages)('access') }] : []),
    { href: '/thong-bao', label: unread ? t('notices.unread', { n: unread }) : t('notices') },
    { href: '/y-kien', label: t('opinions') },
    { href: '/hop-thu', label: t('rehearsal') },
  ]);

  const preparing = new Action();
  let copying = $state(false);

  async function act(task: MonthTask) {
    if (task.act === 'copy') return void (copying = true);
    await preparing.run(async () => {
      const body = { starts_at: view!.next_starts_at };
      go(`/phien/${(await post(`/api/cells/${cell.id}/month/prepare`, body)).id}`);
    });
    if (preparing.error) await loaded.reload();
  }
</script>

<svelte:head><title>{t('place')}</title></svelte:head>

<main class="page wide">
  <RecoveryRequests {recoveries} />
  <div class="head">
    <h1>{title}</h1>
    {#if view}
      {const done = $derived(counted.filter((task) => task.state === 'done').length)}
      <p class="second">{t('progress', { cell: cell.name, done, all: counted.length })}</p>
    {/if}
    <div class="others"><Sections label={t('more')} sections={others} /></div>
  </div>
  <Loaded of={loaded}>
    {#snippet children(view)}
      {#if view.is_new}
        <Lazy
          of={() => import('$features/notebook/checklist/FirstSteps.svelte')}
          given={{ cell: cell.id, onnext: (step?: Step) => (firstStep = step) }}
        />
      {/if}
      <div class="columns">
        {#if view.session}
          <div class="session"><SessionCard session={view.session} onchange={loaded.reload} /></div>
        {/if}
        <div class="tasks"><TaskList {view} onact={act} /></div>
        <div class="aside">
          {#if view.attention.length}<Attention notes={view.attention} />{/if}
          <OwnAction />
          <Running />
          <Due />
          <Unread oncount={(n) => (unread = n)} />
          <Lazy of={() => import('$features/notebook/privacy/NewNotice.svelte')} given={{}} />
        </div>
      </div>
    {/snippet}
  </Loaded>
</main>
{#if !isAsked && view?.is_new && firstStep?.act}
  {const { label, href, press } = $derived(firstStep.act)}
  <NextStepBar title={firstStep.label} detail={firstStep.help} brief>
    {#snippet step()}<Button kind="primary" {href} onclick={press}>{label}</Button>{/snippet}
  </NextStepBar>
{:else if !isAsked && view?.step && offered}
  <NextStepBar
    title={preparing.error || view.step.title}
    detail={preparing.error ? '' : view.step.detail}
    refused={!!preparing.error}
    brief={!preparing.error}
  >
    {#snippet step()}
      {#if offered.act}
        <Button kind="primary" busy={preparing.busy} onclick={() => act(offered)}>
          {offered.button}
        </Button>
      {:else}
        <Button kind="primary" href={offered.link}>{offered.button}</Button>
      {/if}
    {/snippet}
  </NextStepBar>
{/if}
{#if copying && view?.called_off}
  <CopyDialog
    session={{ id: view.called_off, starts_at: view.next_starts_at }}
    onclose={() => (copying = false)}
  />
{/if}

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 16px;
  }
  .others {
    width: 100%;
    margin-top: 8px;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: 16px 24px;
  }
  .aside {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
  @media (min-width: 60em) {
    .others {
      align-self: center;
      width: auto;
      margin: -6px 0 -6px auto;
    }
    .columns {
      grid-template-columns: minmax(0, 2.4fr) minmax(0, 1fr);
      grid-template-rows: auto 1fr;
      row-gap: 0;
    }
    .tasks {
      grid-area: 1 / 1 / span 2;
    }
    .session {
      margin-bottom: 16px;
    }
  }
</style>
