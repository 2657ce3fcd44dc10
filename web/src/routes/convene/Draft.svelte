<!-- The page that prepares a session: draft, documents, obstacles, convening, summons. -->
<script lang="ts">
  import Send from '@lucide/svelte/icons/send';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { Action } from '$lib/action.svelte';
  import { get, post, put } from '$lib/api/client';
  import type { SessionBody } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day, weekday } from '$lib/i18n/format';
  import { self } from '$lib/me.svelte';
  import { resource } from '$lib/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { convene } from '$texts/vi/convene';
  import { itemsOf, localTime, type Draft } from './agenda';
  import Changes from './Changes.svelte';
  import DiskSpaceWarning from '../retention/DiskSpaceWarning.svelte';
  import Documents from './Documents.svelte';
  import DraftForm from './DraftForm.svelte';
  import SummonsList from './SummonsList.svelte';
  import Earlier from '../course/Earlier.svelte';
  import { entryPath } from '../member/sessions';

  let { id }: { id: string } = $props();
  const t = texts(convene);
  const detail = resource(() => get(`/api/sessions/${id}`));
  const session = $derived(detail.value);
  const convening = new Action();
  let asking = $state(false);
  let dirty = $state(false);

  // Messages go out and answers come in while the secretary looks at whom to phone.
  const summoned = $derived(session?.stage === 'convened' || session?.stage === 'waiting');
  detail.poll(() => summoned && 10_000);

  const draft = $derived<Draft | null>(
    session && {
      title: session.title,
      starts: localTime(new Date(session.starts_at)),
      place: session.place,
      mode: session.mode,
      kind: session.kind,
      participants: session.participants ?? [],
      lines: itemsOf(session),
    },
  );

  const written = $derived(
    session && JSON.stringify([session.title, session.starts_at, session.place, session.items]),
  );

  async function save(body: SessionBody) {
    detail.value = await put(`/api/sessions/${id}`, body);
  }

  async function conveneNow() {
    await convening.run(async () => {
      detail.value = await post(`/api/sessions/${id}/convene`);
      asking = false;
    });
    if (convening.error) void detail.reload();
  }

  const blocked = $derived(
    !session
      ? ''
      : dirty
        ? t('draft.unsaved')
        : session.obstacles.length > 1
          ? t('draft.blocked', { n: session.obstacles.length })
          : session.obstacles.length
            ? t('draft.blocked.one')
            : '',
  );
</script>

<svelte:head><title>{session?.title ?? t('loading')}</title></svelte:head>

{#if detail.error && !session}
  <main><Banner urgent title={detail.error} /></main>
{:else if !session || !draft}
  <main aria-busy="true"><p>{t('loading')}</p></main>
{:else}
  <WorkHeader
    title={session.stage === 'draft' ? t('draft.title') : session.title}
    detail="{session.cell_name}, {clock(session.starts_at)}, {weekday(session.starts_at)} {day(
      session.starts_at,
    )}"
    who={self.me?.name ?? ''}
    back="/chi-bo/{session.cell_id}"
  >
    {#snippet chips()}
      {#if session}
        <Chip kind={session.stage === 'draft' ? 'line' : 'quiet'}
          >{t(session.cancelled ? 'stage.cancelled' : `stage.${session.stage}`)}</Chip
        >
      {/if}
    {/snippet}
  </WorkHeader>
  {#if detail.error}<Banner urgent title={detail.error} />{/if}
  <main>
    <div class="columns">
      <div class="form">
        {#if session.stage === 'draft'}
          <!-- A paper added beside it leaves alone what is being written. -->
          {#key written}<DraftForm cell={session.cell_id} {draft} {save} bind:dirty />{/key}
        {:else}
          <h2>{t('draft.agenda')}</h2>
          <Card rows>
            <ol>
              {#each session.items as item (item.id)}
                <li>
                  <span>{item.number}. {item.title}</span>
                  <span class="meta">{t('draft.minutes', { minutes: item.minutes })}</span>
                </li>
              {/each}
            </ol>
          </Card>
          <SummonsList {session} onchange={() => detail.reload()} />
          <Button kind="quiet" href="/phien/{session.id}/van-ban">{t('issued')}</Button>
        {/if}
      </div>
      <div class="aside">
        <DiskSpaceWarning {session} />
        {#if session.obstacles.length}
          <section class="obstacles" aria-labelledby="obstacles-title">
            <h2 id="obstacles-title">{t('draft.obstacles')}</h2>
            <ul>
              {#each session.obstacles as obstacle, i (i)}
                <li><TriangleAlert size={20} /><span>{obstacle}</span></li>
              {/each}
            </ul>
          </section>
        {/if}
        {#if session.stage !== 'draft'}
          <Changes {session} onchange={(answer) => (detail.value = answer)} />
        {/if}
        <Earlier tasks={session.tasks} answers={session.answers} />
        <Documents {session} onchange={detail.reload} />
      </div>
    </div>
  </main>
  {#if session.stage === 'draft'}
    <NextStepBar
      title={blocked || t('draft.convene.title')}
      detail={blocked && !dirty ? session.obstacles[0] : t('draft.convene.line')}
      refused={!!blocked}
    >
      {#snippet step()}
        <Button kind="primary" {blocked} quietReason onclick={() => (asking = true)}>
          {#snippet icon()}<Send size={22} />{/snippet}
          {t('draft.convene')}
        </Button>
      {/snippet}
    </NextStepBar>
  {:else if !session.cancelled}
    <NextStepBar title={t('draft.convened')} detail={t('draft.convened.line')}>
      {#snippet step()}
        <Button kind="primary" href={entryPath(session!)}>{t('draft.enter')}</Button>
      {/snippet}
    </NextStepBar>
  {/if}
  {#if asking}
    <Dialog
      title={t('draft.convene.sure', {
        time: clock(session.starts_at),
        day: day(session.starts_at),
      })}
      onclose={() => (asking = false)}
      onsubmit={conveneNow}
    >
      <p>{t('draft.convene.line')}</p>
      <ErrorText text={convening.error} />
      {#snippet foot()}
        <Button onclick={() => (asking = false)}>{t('cancel')}</Button>
        <Button kind="primary" type="submit" busy={convening.busy}>{t('draft.convene')}</Button>
      {/snippet}
    </Dialog>
  {/if}
{/if}

<style>
  main {
    flex: 1;
    width: 100%;
    max-width: 1280px;
    margin: 0 auto;
    padding: 20px 24px 40px;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr);
    align-items: start;
    gap: 32px;
  }
  .form,
  .aside {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
  .obstacles {
    padding: 14px 18px;
    border-radius: var(--r-card);
    background: var(--warn-tint);
  }
  .obstacles ul {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding-top: 8px;
  }
  .obstacles li {
    display: flex;
    gap: 12px;
  }
  .obstacles li :global(svg) {
    margin-top: 3px;
    color: var(--warn);
  }
  ol li {
    display: flex;
    justify-content: space-between;
    gap: 16px;
    padding: 10px 18px;
    border-bottom: 1px solid var(--line);
  }
  ol .meta {
    flex: none;
  }
  ol li:last-child {
    border-bottom: 0;
  }
  @media (max-width: 899px) {
    main {
      padding: 16px var(--side) 32px;
    }
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
