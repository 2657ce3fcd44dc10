<!-- A member's home page: one current action, then notices, own tasks and past resolutions. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { t } from '$texts/vi/home';
  import { ui } from '$texts/vi/ui';
  import { isUnread } from '$features/meeting/resolution/before/read-marks.svelte';
  import TaskRows from '$features/notebook/tasks/TaskRows.svelte';
  import ActionCard from './ActionCard.svelte';
  import {
    currentAction,
    isForNextSession,
    markOf,
    nextSession,
  } from '$features/session/current-action';
  import { followed, markFollowed } from '$features/session/followed.svelte';
  import NextSession from './NextSession.svelte';

  const common = texts(ui);
  const listed = resource(() => get('/api/sessions')).poll(60_000);
  const loaded = resource(() => get('/api/me/home'));
  const home = $derived(loaded.value ?? undefined);
  const session = $derived(nextSession(listed.value?.sessions ?? [], reactiveNow()));
  const summoned = $derived(session && !session.removed ? session.id : '');
  const prepared = resource(() => (summoned ? get(`/api/sessions/${summoned}/drafts`) : null));
  const drafts = $derived(prepared.value?.drafts.filter((one) => one.text) ?? []);
  /** Whoever writes the draft is not asked to read it. */
  const unread = $derived(prepared.value?.may_edit ? undefined : drafts.find(isUnread));
  const action = $derived(
    currentAction({
      session,
      unreadDraft: !!unread,
      home,
      followed: followed(),
      now: reactiveNow(),
    }),
  );
  const step = $derived(action && isForNextSession(action) ? action.kind : undefined);
  const trouble = $derived(listed.error || loaded.outage);
  /** Joining and replying wait for nothing else. Other actions are shown once they are certain. */
  const ready = $derived(
    !!listed.value && (step === 'join' || step === 'reply' || !!home || !!loaded.error),
  );
  const isInAction = (task: string) =>
    (action?.kind === 'report' && task === action.task.id) ||
    (action?.kind === 'catchUp' && task.startsWith(`${action.session.id}:`));
  const tasks = $derived((home?.tasks ?? []).filter((one) => !isInAction(one.id)));
  const resolutions = $derived(
    (home?.resolutions ?? []).slice(action?.kind === 'resolution' ? 1 : 0),
  );

  function load() {
    for (const each of [listed, loaded]) void each.reload();
  }
</script>

{#snippet link(href: string, label: string, target?: '_blank')}
  <a {href} {target}><b>{label}</b><ChevronRight size={20} /></a>
{/snippet}

<main class="page">
  <h1 class="sr">{t('title')}</h1>
  {#if trouble}
    <Banner title={trouble} urgent>
      {#snippet action()}<Button small onclick={load}>{common('retry')}</Button>{/snippet}
    </Banner>
  {/if}
  {#if ready}
    {#if action && !isForNextSession(action)}
      <ActionCard {action} onchange={loaded.reload} />
    {/if}
    {#if session}
      {#key session.id}
        <NextSession {session} {step} {drafts} {unread} onchange={listed.reload} />
      {/key}
    {:else if !action && home}
      <Card>
        <h2>{t('nothing')}</h2>
        <p class="second">{t(cell.id ? 'nothingWhy' : 'former')}</p>
      </Card>
    {/if}
  {:else if !trouble}
    <p class="second" role="status">{common('loading')}</p>
  {/if}

  {#if ready || trouble}
    <Lazy of={() => import('$features/notebook/rehearsal/Running.svelte')} given={{}} />
    <Lazy of={() => import('$features/notebook/review/Due.svelte')} given={{}} />
    <Lazy of={() => import('$features/notebook/notices/Unread.svelte')} given={{}} />
    {#if tasks.length}<TaskRows {tasks} onchange={loaded.reload} />{/if}
    {#if session}<Lazy
        of={() => import('$features/notebook/privacy/NewNotice.svelte')}
        given={{}}
      />{/if}
    {#if resolutions.length}
      <Card rows>
        {#each resolutions as one (one.id)}
          <a
            href="/phien/{one.id}/van-ban/resolution"
            onclick={() => markFollowed(markOf('resolution', one.id))}
          >
            <span>
              {#if one.id === home?.resolutions[0]?.id}
                <span class="meta">{t('latestResolution')}</span>
              {/if}
              <b>{t('resolutionOf', { day: day(one.meets_at) })}</b>
              <span class="meta">{one.title}</span>
            </span>
            <ChevronRight size={20} />
          </a>
        {/each}
      </Card>
    {/if}
    <Card rows label={t('more')}>
      <!-- Only the committee knows whether the member has answered, so the way there stays. -->
      {#if home?.confirmations[0] && action?.kind !== 'confirm'}
        {@render link(home.confirmations[0].url, t('confirmPage'), '_blank')}
      {/if}
      {#if cell.id}
        {@render link('/thong-bao', t('notices'))}
        {@render link('/y-kien', t('opinions'))}
      {/if}
      {@render link('/ho-so-cua-toi', t('record'))}
    </Card>
  {/if}
</main>

<style>
  a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    min-height: 52px;
    padding: 12px 18px;
    text-decoration: none;
  }
  a + a {
    border-top: 1px solid var(--line);
  }
  a > span {
    display: flex;
    flex-direction: column;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
