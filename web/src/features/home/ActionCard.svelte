<!-- The current action, when it is not about the next session. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { t } from '$texts/vi/home';
  import { t as work } from '$texts/vi/work';
  import Progress from '$features/notebook/tasks/Progress.svelte';
  import type { Task } from '$lib/api/types';
  import { toCommittee } from '$features/session/confirming';
  import { markOf, type OtherAction } from '$features/session/current-action';
  import { markFollowed } from '$features/session/followed.svelte';
  import TopCard from './TopCard.svelte';

  interface Props {
    action: OtherAction;
    /** False on a page that has another main action. */
    main?: boolean;
    onchange: () => Promise<unknown>;
  }
  let { action, main = true, onchange }: Props = $props();
  const kind = $derived(main ? 'primary' : 'second');
  let reporting = $state.raw<Task>();

  function follow() {
    if (action.kind !== 'confirm' && action.kind !== 'resolution') return;
    const mark = markOf(action.kind, action.session.id);
    // After the click: marking takes this card, and the link in it, off the page.
    setTimeout(() => markFollowed(mark));
  }
</script>

<TopCard label={t('now')} {main}>
  {#snippet head()}
    {#if action.kind === 'sign'}
      <p class="meta">{action.signatures.title}</p>
      <h2>{t('sign', { documents: action.signatures.documents.join(', ').toLowerCase() })}</h2>
    {:else if action.kind === 'report'}
      <p class="meta">{work('due', { day: day(action.task.due) })}</p>
      <h2>{action.task.text}</h2>
      {#if action.task.overdue}<Chip kind="warn">{work('overdue')}</Chip>{/if}
      <Progress task={action.task} />
    {:else}
      <p class="meta">{action.session.title}</p>
      <h2>{t(action.kind, { day: day(action.session.meets_at) })}</h2>
    {/if}
  {/snippet}
  {#if action.kind === 'sign'}
    <Button {kind} wide href="/phien/{action.signatures.session_id}/ky">{t('signAct')}</Button>
  {:else if action.kind === 'catchUp'}
    {#key action.session.id}
      <Lazy
        of={() => import('$features/meeting/summons/CatchUp.svelte')}
        given={{ id: action.session.id, main, onread: onchange }}
      />
    {/key}
  {:else if action.kind === 'confirm'}
    <p class="second">{t('confirmWhy', { host: new URL(action.session.url).host })}</p>
    <Button {kind} wide href={toCommittee(action.session.url, action.session.id)} target="_blank">
      {t('confirmPage')}
    </Button>
    <Button kind="quiet" wide onclick={follow}>{t('confirmHide')}</Button>
  {:else if action.kind === 'resolution'}
    <Button {kind} wide href="/phien/{action.session.id}/van-ban/resolution" onclick={follow}>
      {t('resolutionAct')}
    </Button>
  {:else}
    {const task = $derived(action.task)}
    <Button {kind} wide onclick={() => (reporting = task)}>{work('report')}</Button>
  {/if}
</TopCard>
{#if reporting}
  <Lazy
    of={() => import('$features/notebook/tasks/ReportDialog.svelte')}
    given={{ task: reporting, onchange, onclose: () => (reporting = undefined) }}
  />
{/if}
