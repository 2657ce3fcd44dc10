<!-- For an officer: the opinions of members of their cells. Opening one is logged. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { opinions as words } from '$texts/vi/opinions';
  import BetweenCommittees from '$features/oversight/exchange/BetweenCommittees.svelte';
  import { useInbox } from '$features/oversight/inbox/inbox.svelte';
  import InboxPage from '$features/oversight/inbox/InboxPage.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import CommitteeNotices from '../notices/CommitteeNotices.svelte';
  import AnswerDialog from './AnswerDialog.svelte';
  import Exchange from './Exchange.svelte';
  import Folded from './Folded.svelte';

  type Task = components['schemas']['OpinionTask'];
  const t = texts(words);
  const tasks = useInbox().opinions;
  const action = new Action({ stepUp: true });
  let shown = $state.raw<{ task: Task; opinion: components['schemas']['OpenedOpinion'] } | null>(
    null,
  );
  const drafts = $state<Record<string, string>>({});
  let done = $state(false);

  const url = ({ peer_id, cell_id, id }: Task) =>
    `/api/officer/cells/${peer_id}/${cell_id}/opinions/${id}` as const;
  const open = (task: Task) =>
    action.run(
      async () => ([shown, done] = [{ task, opinion: await post(`${url(task)}/open`) }, false]),
    );
  const close = () => (shown = null);

  // The inbox names the one to open.
  let wanted = new URLSearchParams(location.search).get('mo');
  $effect(() => {
    const task = tasks.value?.opinions.find((one) => one.id === wanted);
    if (!task) return;
    wanted = null;
    void open(task);
  });

  async function answer(task: Task) {
    await post(`${url(task)}/answer`, { text: drafts[task.id] ?? '' });
    delete drafts[task.id];
    [shown, done] = [null, true];
    await tasks.reload();
  }

  keepUnsent(
    'officer-answers',
    () => drafts,
    (kept) => Object.assign(drafts, kept),
  );
</script>

{#snippet rows(list: Task[])}
  <Rows>
    {#each list as task (task.id)}
      <li>
        <div id="opinion-{task.id}">
          <b>{task.cell_name}</b>
          <span class="meta">{t('sent', { day: day(task.sent_at) })}</span>
        </div>
        <Button small onclick={() => open(task)} aria-describedby="opinion-{task.id}">
          {t('officer.open')}
        </Button>
      </li>
    {/each}
  </Rows>
{/snippet}

<InboxPage>
  <BetweenCommittees />
  <div class="both">
    <section>
      <h2>{t('leader.title')}</h2>
      <p class="meta">{t('officer.who')}</p>
      {#if done}<p role="status"><b>{t('answer.done')}</b></p>{/if}
      {#if !shown}<ErrorText text={action.error} />{/if}
      <Loaded of={tasks}>
        {#snippet children({ opinions })}
          {const waiting = $derived(opinions.filter((one) => !one.answered_at))}
          {const answered = $derived(opinions.filter((one) => one.answered_at).reverse())}
          {#if waiting.length}{@render rows(waiting)}{:else}<p class="second">
              {t('leader.none')}
            </p>{/if}
          {#if answered.length}<Folded>{@render rows(answered)}</Folded>{/if}
        {/snippet}
      </Loaded>
    </section>
    <section><CommitteeNotices /></section>
  </div>
</InboxPage>
{#if shown && !action.awaitingStepUp}
  {const { task, opinion } = $derived(shown)}
  {#if opinion.answered_at}
    <Dialog title={task.cell_name} onclose={close}>
      <Exchange {opinion} named />
      <p class="meta">{t(`way.${opinion.way}`)}</p>
      {#snippet foot()}<Button onclick={close}>{t('close')}</Button>{/snippet}
    </Dialog>
  {:else}
    <AnswerDialog
      {opinion}
      note="{task.cell_name}. {t(`way.${opinion.way}`)}"
      {action}
      bind:text={() => drafts[task.id] ?? '', (typed) => (drafts[task.id] = typed)}
      onact={() => answer(task)}
      onclose={close}
    />
  {/if}
{/if}
<StepUp {action} />

<style>
  .both {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    align-items: start;
    gap: 32px;
  }
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
    min-width: 0;
  }
</style>
