<!-- One member's record in one cell. -->
<script lang="ts">
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/record';
  import TaskRows from '../tasks/TaskRows.svelte';
  import Decisions from './Decisions.svelte';
  import History from './History.svelte';
  import Requests from './Requests.svelte';
  import Standing from './Standing.svelte';
  import type { MemberRecord } from '$lib/api/types';

  interface Props {
    record: MemberRecord;
    own?: boolean;
    onchange: () => Promise<unknown>;
  }
  let { record, own = false, onchange }: Props = $props();
  const CHIPS = { present: 'ok', excused: 'quiet', absent: 'warn' } as const;
  let shown = $state(3);
  const all = $derived(record.attendance.length);
  const present = $derived(record.attendance.filter((one) => one.mark === 'present').length);
  const years = $derived([...new Set(record.dues.map((one) => one.month.slice(0, 4)))]);

  const monthsOf = (year: string, mark: string) =>
    record.dues
      .filter((one) => one.mark === mark && one.month.startsWith(year))
      .map((one) => Number(one.month.slice(5)))
      .reverse()
      .join(', ');
</script>

<article>
  <div class="column">
    <Standing standing={record.standing} />
    <Requests {record} {own} {onchange} />
    <History {record} {onchange} />
    <Decisions {record} {onchange} />
    <h3>{t('dues')}</h3>
    {#if years.length}
      <Rows>
        {#each years as year (year)}
          <li>
            <div>
              <b>{t('year', { year })}</b>
              {#each ['paid', 'exempt'] as const as mark (mark)}
                {const months = $derived(monthsOf(year, mark))}
                {#if months}<span>{t(`dues.${mark}`, { months })}</span>{/if}
              {/each}
            </div>
          </li>
        {/each}
      </Rows>
    {:else}
      <p class="second">{t('duesNone')}</p>
    {/if}
  </div>
  <div class="column">
    <h3>{t('attendance')}</h3>
    <p class="second">{all ? t('attendanceSum', { present, all }) : t('attendanceNone')}</p>
    {#if all}
      <Rows>
        {#each record.attendance.slice(0, shown) as { title, meets_at, mark }, n (n)}
          <li>
            <div><b>{day(meets_at)}</b><span class="meta">{title}</span></div>
            <Chip kind={CHIPS[mark]}>{t(`mark.${mark}`)}</Chip>
          </li>
        {/each}
      </Rows>
    {/if}
    {#if shown < all}
      <Button kind="quiet" small onclick={() => (shown = Infinity)}>{t('all', { n: all })}</Button>
    {/if}
    {#if record.tasks.length}
      <h3>{t('tasks')}</h3>
      <TaskRows tasks={record.tasks} />
    {/if}
    {#if record.readers.length}
      <h3>{t('readers')}</h3>
      <Rows>
        {#each record.readers as { name, own: self, times, last_at }, n (n)}
          <li>
            <div>
              <b>{self ? t('you') : name}</b>
              <span class="meta">
                {t('read', { times, time: clock(last_at), day: day(last_at) })}
              </span>
            </div>
          </li>
        {/each}
      </Rows>
    {/if}
  </div>
</article>

<style>
  article {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    align-items: start;
    gap: 22px 32px;
  }
  .column {
    display: flex;
    flex-direction: column;
    gap: 10px;
    min-width: 0;
  }
  .column > :global(h3:not(:first-child)) {
    margin-top: 12px;
  }
</style>
