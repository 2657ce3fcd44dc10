<!-- The month's tasks in their order, each with its state and one press from doing it. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import CircleDashed from '@lucide/svelte/icons/circle-dashed';
  import Clock from '@lucide/svelte/icons/clock';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Lock from '@lucide/svelte/icons/lock';
  import { texts } from '$lib/i18n';
  import { month } from '$texts/vi/month';
  import ShareSummons from './ShareSummons.svelte';
  import type { MonthTask, MonthView } from '$lib/api/types';

  let { view, onact }: { view: MonthView; onact: (task: MonthTask) => void } = $props();
  const t = texts(month);
  const ICONS = {
    done: Check,
    open: Hourglass,
    optional: CircleDashed,
    waiting: Clock,
    locked: Lock,
  };
  const GROUPS = ['before', 'during', 'after', 'next'] as const;
  const groupOf = ({ key }: MonthTask) =>
    key === 'meet' ? 'during' : key === 'sign' ? 'after' : key === 'next' ? 'next' : 'before';
  const shared = $derived(view.session?.replies ? view.session : null);
</script>

<section class="tasks" aria-label={t('tasks')}>
  {#each GROUPS as group (group)}
    {const tasks = $derived(view.tasks.filter((task) => groupOf(task) === group))}
    {#if tasks.length}
      <div class="group">
        <h2>{t(`group.${group}`)}</h2>
        <ul>
          {#each tasks as task (task.key)}
            {const Icon = $derived(ICONS[task.state])}
            <li aria-current={task.key === view.step?.task ? 'step' : undefined}>
              {#if task.act}
                <button class="what" onclick={() => onact(task)}>{@render words(task)}</button>
              {:else if task.link}
                <a class="what" href={task.link}>{@render words(task)}</a>
              {:else}
                <div class="what">{@render words(task)}</div>
              {/if}
              {#if task.key === 'summons' && task.state === 'done' && shared}
                <div class="share"><ShareSummons session={shared} small /></div>
              {/if}
              <span class={['state', task.state]}><Icon size={18} />{task.status}</span>
            </li>
          {/each}
        </ul>
      </div>
    {/if}
  {/each}
</section>

{#snippet words(task: MonthTask)}
  <b>{task.title}</b>
  <span class="meta">{task.detail}</span>
{/snippet}

<style>
  .tasks {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .group + .group,
  li + li {
    border-top: 1px solid var(--line);
  }
  h2 {
    padding: 10px 16px 0;
    font-size: 1rem;
    font-weight: 600;
    line-height: 1.4;
    color: var(--ink-3);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 20px;
    padding: 7px 16px;
  }
  li[aria-current] {
    background: var(--sunken);
    box-shadow: inset 5px 0 var(--red);
  }
  .what {
    display: flex;
    flex: 1 1 16rem;
    flex-direction: column;
    justify-content: center;
    min-width: 0;
    min-height: 48px;
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    line-height: 1.35;
    text-align: left;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  button.what {
    cursor: pointer;
  }
  b {
    font-weight: 600;
  }
  :is(a, button) b {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .state {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    border-radius: var(--r-chip);
    font-size: 1rem;
    font-weight: 600;
    color: var(--ink-2);
  }
  .done {
    color: var(--ok);
  }
  .open,
  .optional {
    padding: 2px 10px;
    background: var(--sunken);
  }
  .open {
    border: 1px solid var(--warn);
    background: var(--warn-tint);
    color: var(--warn);
  }
  @media (min-width: 45em) {
    .group {
      display: grid;
      grid-template-columns: 7.25rem minmax(0, 1fr);
    }
    h2 {
      padding: 12px 20px;
    }
    li {
      padding-inline: 20px;
    }
  }
</style>
