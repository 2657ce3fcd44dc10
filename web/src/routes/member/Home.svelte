<!-- The home page: the session to enter first, then the others, then past ones. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import MapPin from '@lucide/svelte/icons/map-pin';
  import CalendarDays from '@lucide/svelte/icons/calendar-days';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import Radio from '@lucide/svelte/icons/radio';
  import Undo from '@lucide/svelte/icons/undo-2';
  import User from '@lucide/svelte/icons/user-round';
  import { resource } from '$lib/resource.svelte';
  import { Action } from '$lib/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Header from '$lib/ui/Header.svelte';
  import { get, post } from '$lib/api/client';
  import type { SessionListed } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { givenName } from '$lib/i18n/written';
  import { self } from '$lib/me.svelte';
  import { go } from '$lib/router.svelte';
  import { pin } from '$lib/session/pins';
  import { member } from '$texts/vi/member';
  import { stages } from '$texts/vi/stages';
  import { date } from './hour';
  import { entryPath, isOver, isRunning, order } from './sessions';
  import { tasks } from '../tasks';
  import Lazy from '$lib/ui/Lazy.svelte';

  const t = texts(member);
  const say = texts(stages);
  const listed = resource(() => get('/api/sessions'));
  const myTasks = resource(() => get('/api/me/tasks'));
  const news = resource(() => get('/api/me/notices'));
  const dismissal = new Action();
  const sessions = $derived(listed.value && order(listed.value.sessions));
  const given = $derived(myTasks.value?.tasks ?? []);
  const signatures = $derived(myTasks.value?.signatures ?? []);
  const notices = $derived(news.value?.notices ?? []);
  const trouble = $derived(listed.error || myTasks.outage || news.outage || dismissal.error);

  function load() {
    dismissal.error = '';
    for (const each of [listed, myTasks, news]) void each.reload();
  }

  // The first page after signing in: the keys that this device holds the server to from now on.
  $effect(() => {
    if (self.installation) pin(self.installation).catch(() => {});
  });

  const coming = $derived((sessions ?? []).filter((one) => !isOver(one)));
  const first = $derived(coming.find((one) => !one.removed) ?? coming[0]);
  /** During a meeting its door comes first, news after it. */
  const joining = $derived(!!first && isRunning(first) && !first.removed);
  const past = $derived((sessions ?? []).filter(isOver));
  const mine = $derived(self.me ? tasks(self.me) : []);
  // Whoever is no member of a cell and has one task here came for that task.
  $effect(() => {
    const task = mine[0];
    if (task && mine.length === 1 && !self.me?.member_id) go(task.href, { replace: true });
  });

  const enterAt = (one: SessionListed) =>
    one.i_chair ? `/phien/${one.id}/chu-tri` : entryPath(one);

  /** One at a time: what has not been on the screen has not been read. */
  const seen = (id: string) =>
    dismissal.run(async () => {
      await post('/api/me/notices/seen', { ids: [id] });
      news.value = { notices: notices.filter((one) => one.id !== id) };
    });
</script>

{#snippet unread()}
  {#each notices.slice(0, 1) as notice (notice.id)}
    <Banner title={t('notices')}>
      {notice.text}
      {#snippet action()}
        {#if notice.link}
          <Button small href={notice.link} onclick={() => seen(notice.id)}>{t('noticeOpen')}</Button
          >
        {/if}
        <Button small onclick={() => seen(notice.id)}>{t('noticeSeen')}</Button>
      {/snippet}
    </Banner>
  {/each}
{/snippet}
{#if !joining}{@render unread()}{/if}
{#if trouble}
  <Banner title={trouble} urgent>
    {#snippet action()}<Button small onclick={load}>{t('retry')}</Button>{/snippet}
  </Banner>
{/if}
<main class="page">
  <Header>
    {#snippet end()}
      <Button kind="quiet" small href="/tai-khoan">
        {#snippet icon()}<User size={22} />{/snippet}
        {givenName(self.me?.name ?? '')}
      </Button>
    {/snippet}
  </Header>
  <h1>{t('mySessions')}</h1>

  {#if signatures.length}<Lazy
      of={() => import('../issuing/ToSign.svelte')}
      given={{ signatures }}
    />{/if}
  {#if !sessions && !trouble}<p class="second" role="status">{t('loading')}</p>{/if}
  {#if sessions && !first && !past.length}<p class="second">{t('none')}</p>{/if}
  {#if first}
    <Card label={isRunning(first) ? t('now') : t('next')}>
      <div class="first">
        {#if isRunning(first)}
          <Chip kind="stage">
            {#snippet icon()}<Radio size={18} />{/snippet}
            {say(first.stage)}
          </Chip>
        {:else}
          <Chip>
            {#snippet icon()}<CalendarDays size={18} />{/snippet}
            {say(first.stage)}
          </Chip>
        {/if}
        <div>
          <h2>{first.title}</h2>
          <p class="second">{first.cell_name}</p>
        </div>
        <ul class="facts">
          <li><CalendarDays size={22} />{date(first.starts_at)}</li>
          <li><MapPin size={22} />{first.place || t(`mode.${first.mode}`)}</li>
          <li>
            <FileText size={22} />{first.documents
              ? t('read', { read: first.documents_read, all: first.documents })
              : t('noDocuments')}
          </li>
        </ul>
        {#if first.stage === 'draft'}
          <Button kind="primary" wide href="/phien/{first.id}/chuan-bi">{t('prepare')}</Button>
        {:else if first.removed}
          <p>{t('removed')}</p>
          <Button kind="quiet" wide href="/phien/{first.id}">{t('openSession')}</Button>
        {:else}
          <Button kind="primary" wide href={enterAt(first)}>
            {first.i_chair ? t('enterAsChair') : t('enter')}
          </Button>
          <Button kind="quiet" wide href="/phien/{first.id}">{t('openSession')}</Button>
        {/if}
      </div>
    </Card>
  {/if}
  {#if joining}{@render unread()}{/if}
  {#if given.length}<Lazy
      of={() => import('../course/OpenTasks.svelte')}
      given={{ tasks: given }}
    />{/if}

  {#snippet list(title: string, rows: SessionListed[])}
    {#if rows.length}
      <section>
        <h2>{title}</h2>
        <Card rows>
          <ul class="rows">
            {#each rows as one (one.id)}
              <li>
                <a href={one.stage === 'draft' ? `/phien/${one.id}/chuan-bi` : `/phien/${one.id}`}>
                  <span>
                    <b>{one.title}</b>
                    <span class="meta">{date(one.starts_at)}</span>
                    <span class="meta">{say(one.cancelled ? 'cancelled' : one.stage)}</span>
                    {#if one.report_returned}
                      <span class="returned"><Undo size={18} />{t('returned')}</span>
                    {:else if one.report_received_at}
                      <span class="ok">
                        <CircleCheck size={18} />{t('reported', {
                          day: day(one.report_received_at),
                        })}
                      </span>
                    {/if}
                  </span>
                  <ChevronRight size={20} />
                </a>
              </li>
            {/each}
          </ul>
        </Card>
      </section>
    {/if}
  {/snippet}
  {@render list(
    t('others'),
    coming.filter((one) => one !== first),
  )}
  {@render list(t('past'), past)}

  {#if mine.length}
    <section>
      <h2>{t('moreWork')}</h2>
      <Card rows>
        <ul class="rows">
          {#each mine as task (task.href)}
            <li>
              <a href={task.href}><b>{task.label}</b><ChevronRight size={20} /></a>
            </li>
          {/each}
        </ul>
      </Card>
    </section>
  {/if}
</main>

<style>
  .first {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 14px;
  }
  .facts {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .facts li {
    display: flex;
    gap: 12px;
  }
  .facts :global(svg) {
    margin-top: 3px;
    color: var(--ink-3);
  }
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding-top: 8px;
  }
  .rows li + li {
    border-top: 1px solid var(--line);
  }
  .rows a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    min-height: 60px;
    padding: 12px 18px;
    text-decoration: none;
  }
  .rows a > span {
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  .ok,
  .returned {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    font-size: 1rem;
    font-weight: 600;
    color: var(--ok);
  }
  .returned {
    color: var(--warn);
  }
</style>
