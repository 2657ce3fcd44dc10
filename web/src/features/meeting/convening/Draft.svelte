<!-- The page that prepares a session: draft, documents, obstacles, convening, summons. -->
<script lang="ts">
  import Send from '@lucide/svelte/icons/send';
  import Trash from '@lucide/svelte/icons/trash-2';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { tick } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { del, get, post, put } from '$lib/api/client';
  import type { SessionBody, SessionDetail } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import { go } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { convene } from '$texts/vi/convene';
  import { t as beforehand } from '$texts/vi/draft-before';
  import Changes from './Changes.svelte';
  import DiskSpaceWarning from '$features/recordings/retention/DiskSpaceWarning.svelte';
  import Documents from './Documents.svelte';
  import DraftForm from './DraftForm.svelte';
  import DraftResolutions from './DraftResolutions.svelte';
  import ShareSummons from '$features/notebook/checklist/ShareSummons.svelte';
  import SaveBar from './SaveBar.svelte';
  import Invitations from '../guest/Invitations.svelte';
  import SummonsList from './SummonsList.svelte';
  import TextLink from './TextLink.svelte';
  import { TO_CONVENE } from './to-convene';
  import Earlier from '../followup/Earlier.svelte';
  import { itemPlan, plannedRoles } from '$features/session/planned';
  import { entryPath, isOver, memberStep } from '$features/session/sessions';

  interface Props {
    id: string;
    /** The reader enters the chair's console, not the waiting room. */
    chairs: boolean;
    onload: (session: SessionDetail) => void;
  }
  let { id, chairs, onload }: Props = $props();
  const t = texts(convene);
  const detail = resource(() => get(`/api/sessions/${id}`));
  const session = $derived(detail.value);
  $effect(() => {
    if (session) onload(session);
  });
  const cellId = $derived(session?.cell_id);
  const convening = new Action();
  let asking = $state(false);
  let deleting = $state(false);
  /** An invitation is an entry of the log, which begins when the session is convened. */
  let inviting = $state(false);
  let dirty = $state(false);
  let form = $state<DraftForm>();
  let documents = $state<Documents>();
  let changes = $state<Changes>();

  // Messages go out and answers come in while the secretary looks at whom to phone.
  const summoned = $derived(session?.stage === 'convened' || session?.stage === 'waiting');
  detail.poll(() => summoned && 10_000);
  const joining = $derived(!!session && memberStep(session, null, false, Date.now()) === 'join');

  const month = resource(() => (asking && cellId ? get(`/api/cells/${cellId}/month`) : null));
  /** The month's list wants the draft resolution rewritten before it goes out. */
  const carried = $derived(
    month.value?.session?.id === id &&
      month.value.tasks.some((task) => task.key === 'papers' && task.state === 'open'),
  );

  const save = async (body: SessionBody) => (detail.value = await put(`/api/sessions/${id}`, body));
  const reload = async () => (detail.value = await get(`/api/sessions/${id}`));

  async function deleteDraft() {
    await del(`/api/sessions/${id}`);
    // The form goes first, or it would ask whether to save the draft.
    detail.value = null;
    await tick();
    go('/buoi-hop', { replace: true });
  }

  /** The question names the time as stored now, which somebody else may have changed. */
  function askToConvene() {
    asking = true;
    void detail.reload();
  }

  $effect(() => {
    if (!session || location.hash !== TO_CONVENE) return;
    history.replaceState(history.state, '', location.pathname + location.search);
    asking = session.stage === 'draft' && !session.obstacles.length;
  });

  async function conveneNow() {
    await convening.run(async () => {
      detail.value = await post(`/api/sessions/${id}/convene`);
      asking = false;
    });
    if (convening.error) void detail.reload();
    else if (session?.in_round) go(`/phien/${id}/cac-to`);
  }

  const blocked = $derived(
    !session
      ? ''
      : session.obstacles.length > 1
        ? t('draft.blocked', { n: session.obstacles.length })
        : session.obstacles.length
          ? t('draft.blocked.one')
          : '',
  );
  const warnings = $derived(session?.warnings?.join(' '));
</script>

{#if detail.error && !session}
  <main><Banner urgent title={detail.error} /></main>
{:else if !session}
  <main aria-busy="true"><p>{t('loading')}</p></main>
{:else}
  {#if detail.error}<Banner urgent title={detail.error} />{/if}
  <main>
    {#if session.stage === 'draft'}
      <DiskSpaceWarning {session} />
      {#key session.id}
        <DraftForm
          bind:this={form}
          cell={session.cell_id}
          from={session}
          {save}
          {reload}
          onattach={(item) => documents?.attachTo(item)}
          bind:dirty
        />
      {/key}
    {/if}
    <div class="columns">
      <div class="form">
        {#if session.stage === 'draft'}
          <Documents bind:this={documents} {session} onchange={detail.reload} />
        {:else}
          <h2>{t('draft.agenda')}</h2>
          {#if session.chair_name}<p class="second">{plannedRoles(session)}</p>{/if}
          <Card rows>
            <ol>
              {#each session.items as item (item.id)}
                <li>
                  <span>{item.number}. {item.title}</span>
                  <span class="meta">{itemPlan(item)}</span>
                  <TextLink {session} item={item.id} />
                </li>
              {/each}
            </ol>
          </Card>
          <SummonsList {session} onchange={() => detail.reload()} />
          <Button kind="quiet" href="/phien/{session.id}/van-ban">{t('issued')}</Button>
        {/if}
      </div>
      <div class="aside">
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
          <DiskSpaceWarning {session} />
          <Invitations session={session.id} startsAt={session.starts_at} bind:adding={inviting} />
          <Changes bind:this={changes} {session} onchange={(answer) => (detail.value = answer)} />
        {:else if !session.in_round}
          <Checkboxes
            label={t('draft.guests')}
            options={[{ value: 'invite', label: t('draft.guests.next') }]}
            bind:chosen={
              () => (inviting ? ['invite'] : []),
              (chosen: string[]) => (inviting = chosen.length > 0)
            }
          />
        {/if}
        <DraftResolutions {session} />
        <Earlier session={session.id} tasks={session.tasks} answers={session.answers} />
        {#if session.stage !== 'draft'}<Documents {session} onchange={detail.reload} />{:else}
          <div>
            <Button small kind="quiet" onclick={() => (deleting = true)}>
              {#snippet icon()}<Trash size={18} />{/snippet}
              {t('draft.delete')}
            </Button>
          </div>
        {/if}
      </div>
    </div>
  </main>
  {#if form && dirty}
    <SaveBar title={t('draft.unsaved')} {form} />
  {:else if session.stage === 'draft'}
    <NextStepBar
      title={blocked ||
        t(warnings ? 'draft.convene.warned' : 'draft.convene.title', { n: session.to_summon ?? 0 })}
      detail={session.obstacles[0] || warnings || t('draft.convene.line')}
      refused={!!blocked}
      brief={!blocked}
    >
      {#snippet step()}
        <Button kind="primary" {blocked} quietReason onclick={askToConvene}>
          {#snippet icon()}<Send size={22} />{/snippet}
          {t('draft.convene')}
        </Button>
      {/snippet}
    </NextStepBar>
  {:else if session.to_amend?.length}
    <NextStepBar
      title={t('amend.pending')}
      detail={session.amend_obstacle || t('amend.line')}
      refused={!!session.amend_obstacle}
    >
      {#snippet step()}
        <Button
          kind="primary"
          blocked={session?.amend_obstacle}
          quietReason
          onclick={() => changes?.askToAmend()}
        >
          {t('amend.act')}
        </Button>
      {/snippet}
    </NextStepBar>
  {:else if !isOver(session)}
    <NextStepBar title={t('draft.convened')} detail={t('draft.convened.line')} brief>
      {#snippet others()}
        {#if summoned}<ShareSummons session={session!} kind={joining ? 'second' : 'primary'} />{/if}
      {/snippet}
      {#snippet step()}
        <Button
          kind={joining ? 'primary' : 'second'}
          href={chairs ? `/phien/${id}/chu-tri` : entryPath(session!)}
        >
          {t(chairs ? 'draft.chair' : 'draft.enter')}
        </Button>
      {/snippet}
    </NextStepBar>
  {/if}
  {#if deleting}
    <FormDialog
      title={t('draft.delete.sure', { title: session.title })}
      act={t('draft.delete')}
      cancel={t('cancel')}
      onact={deleteDraft}
      onclose={() => (deleting = false)}
    >
      <p>{t('draft.delete.line')}</p>
    </FormDialog>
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
      {#each session.warnings ?? [] as warning (warning)}<Banner title={warning} />{/each}
      {#each session.items as item (item.id)}
        {#if session.items_without_draft?.includes(item.id)}
          <Button href="/phien/{id}/chuan-bi/nghi-quyet/{item.id}">
            {beforehand('card.writeFor', { number: item.number })}
          </Button>
        {/if}
      {/each}
      {#if carried}<p><b>{t('draft.convene.carried')}</b></p>{/if}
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
    max-width: 1366px;
    margin: 0 auto;
    padding: 0 24px 40px;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr);
    align-items: start;
    gap: 32px;
    padding-top: 16px;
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
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 16px;
    padding: 10px 18px;
    border-bottom: 1px solid var(--line);
  }
  ol li > :first-child {
    flex: 1 1 100%;
  }
  ol li:last-child {
    border-bottom: 0;
  }
  @media (max-width: 899px) {
    main {
      padding: 0 var(--side) 32px;
    }
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
