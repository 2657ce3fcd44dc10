<!-- The officer's to-do list. -->
<script lang="ts">
  import Phone from '@lucide/svelte/icons/phone';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { CellBoard, CellTile, Grant } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { access } from '$texts/vi/access';
  import { answers } from '$texts/vi/answers';
  import { desk } from '$texts/vi/desk';
  import { dispatches } from '$texts/vi/dispatches';
  import { opinions } from '$texts/vi/opinions';
  import { exchangeTasks } from '../exchange/tasks';
  import { dueTasks } from '../monthly_summaries/tasks';
  import Answers from './Answers.svelte';
  import { hourOrDay, shortName } from './board';

  let { board, requests }: { board: CellBoard; requests: Grant[] } = $props();

  const t = texts(desk);
  let whole = $state(false);
  const tasks = $derived([...board.waiting, ...board.unsigned]);
  const say = texts(dispatches);
  const replies = resource(() => get('/api/officer/tasks'));
  replies.poll(10_000);
  const more = $derived(replies.value?.tasks ?? []);
  const written = resource(() => get('/api/officer/opinions')).poll(60_000);
  const asked = $derived(written.value?.opinions.filter((one) => !one.answered_at) ?? []);
  const between = resource(() => get('/api/officer/exchange')).poll(60_000);
  const passed = $derived(exchangeTasks(between.value));
  const summaries = resource(() => get('/api/officer/due-summaries'));
  const owed = $derived(dueTasks(summaries.value));
  const count = $derived(
    [board.disputes, tasks, more, asked, passed, requests, owed].flat().length,
  );

  const showRequests = () => document.getElementById('xin-xem')?.focus();

  const action = new Action();
  const reminded = $state<CellTile['session_id'][]>([]);
  const remind = ({ peer_id, cell_id, name, session_id, title, starts_at }: CellTile) =>
    action.run(async () => {
      await post('/api/officer/dispatches', {
        kind: 'reminder',
        cells: [{ peer_id, cell_id, name }],
        title: say('remind.title', { title, day: day(starts_at ?? board.updated_at) }),
      });
      reminded.push(session_id);
    });
</script>

<header>
  <h2>{t('board.tasks')}</h2>
  <span class="meta">{t('board.tasks.n', { n: count })}</span>
</header>
<ErrorText text={action.error || replies.error || written.error || between.error} />
{#if count}
  <ul class="tasks">
    {#each board.disputes as dispute, i (dispute.session_id)}
      <li>
        <div id="dispute-{dispute.session_id}">
          <b>{shortName(dispute.cell_name)}</b>
          <span class="meta">{t('board.task.held', { day: day(dispute.starts_at) })}</span>
          <strong class="dispute">{texts(answers)('disputes', { n: dispute.count })}</strong>
        </div>
        <Button
          small
          kind={i === 0 ? 'primary' : 'quiet'}
          href="/ho-so/{dispute.session_id}?phan=xac-nhan"
          aria-describedby="dispute-{dispute.session_id}">{t('board.dispute')}</Button
        >
      </li>
    {/each}
    {#each whole ? tasks : tasks.slice(0, 5) as tile, i (tile.session_id)}
      <li>
        <div>
          <b id="task-{tile.session_id}">{shortName(tile.name)}</b>
          <span class="meta">
            {#if tile.starts_at}{t('board.task.held', { day: day(tile.starts_at) })}{/if}
            {#if tile.state === 'late'}{t('board.task.late', { hours: tile.hours_late })}
            {:else if tile.state === 'returned'}{t('board.task.returned')}
            {:else if !tile.to_review}{t('board.task.accepted')}
            {:else}{t(tile.corrected ? 'board.task.corrected' : 'board.task.new', {
                time: hourOrDay(tile.received_at ?? board.updated_at, board.updated_at),
              })}{/if}{#if tile.number}. <span class="number">{tile.number}</span>{/if}
          </span>
          <Answers {tile} now={board.updated_at} />
          {#if tile.signatures}<strong>{t(`board.signatures.${tile.signatures}`)}</strong>{/if}
        </div>
        {#if tile.state === 'late' && reminded.includes(tile.session_id)}
          <span class="meta" role="status">{say('reminded')}</span>
        {:else if tile.state === 'late'}
          <Button small onclick={() => remind(tile)} aria-describedby="task-{tile.session_id}"
            >{say('remind')}</Button
          >
        {/if}
        {#if tile.state === 'late' && tile.phone}
          <Button small href="tel:{tile.phone}" aria-describedby="task-{tile.session_id}">
            {#snippet icon()}<Phone size={20} />{/snippet}
            {t('board.call', { name: tile.contact })}
          </Button>
        {:else if tile.session_id && tile.state !== 'late'}
          <Button
            small
            kind={i === 0 && !board.disputes.length ? 'primary' : 'quiet'}
            href="/ho-so/{tile.session_id}"
            aria-describedby="task-{tile.session_id}"
          >
            {t('board.open')}
          </Button>
        {/if}
      </li>
    {/each}
    {#each whole ? more : more.slice(0, 3) as task, i (i)}
      <li>
        <div id="reply-{i}">
          <b>{shortName(task.cell_name)}</b>
          <span class="meta"
            >{say(`task.${task.kind}`, { day: day(task.starts_at), n: task.count })}</span
          >
        </div>
        <Button
          small
          kind="quiet"
          href="/ho-so/{task.session_id}?phan=nhan-xet"
          aria-describedby="reply-{i}">{say('task.open')}</Button
        >
      </li>
    {/each}
    {#each whole ? asked : asked.slice(0, 3) as { id, cell_name, sent_at } (id)}
      <li>
        <div id="opinion-{id}">
          <b>{shortName(cell_name)}</b>
          <span class="meta">{texts(opinions)('officer.task', { day: day(sent_at) })}</span>
        </div>
        <Button small kind="quiet" href="/cap-tren/y-kien?mo={id}" aria-describedby="opinion-{id}"
          >{texts(opinions)('officer.open')}</Button
        >
      </li>
    {/each}
    {#each whole ? passed : passed.slice(0, 3) as { id, title, detail } (id)}
      <li>
        <div id="passed-{id}"><b>{title}</b><span class="meta">{detail}</span></div>
        <Button small kind="quiet" href="/cap-tren/y-kien" aria-describedby="passed-{id}"
          >{say('task.open')}</Button
        >
      </li>
    {/each}
    {#each requests as { id, cell_name, name } (id)}
      <li>
        <div id="request-{id}">
          <b>{shortName(cell_name)}</b>
          <span class="meta">{texts(access)('grant.task', { name })}</span>
        </div>
        <Button small kind="quiet" onclick={showRequests} aria-describedby="request-{id}"
          >{say('task.open')}</Button
        >
      </li>
    {/each}
    {#each owed as { body, name, words, href, act } (body)}
      <li>
        <div id="owed-{body}"><b>{name}</b><span class="meta">{words}</span></div>
        <Button small kind="quiet" {href} aria-describedby="owed-{body}">{act}</Button>
      </li>
    {/each}
  </ul>
  {#if !whole && (tasks.length > 5 || more.length > 3 || asked.length > 3 || passed.length > 3)}
    <Button small kind="quiet" onclick={() => (whole = true)}>
      {t('board.more', { n: count })}
    </Button>
  {/if}
{:else}
  <p class="second">{t('board.tasks.none')}</p>
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
    padding-top: 10px;
  }
  h2 {
    font-size: 1.125rem;
  }
  .tasks li {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 4px 12px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
  }
  .number,
  .tasks :global(.button) {
    flex: none;
    white-space: nowrap;
  }
  .tasks div {
    flex: 1 1 150px;
    min-width: 0;
    display: flex;
    flex-direction: column;
  }
  strong {
    color: var(--warn);
  }
  .dispute {
    color: var(--red-ink);
  }
</style>
