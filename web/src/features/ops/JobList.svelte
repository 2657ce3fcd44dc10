<!-- The worker's background jobs: those that fail now, and all of them on request. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { get } from '$lib/api/client';
  import type { BackgroundJob } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { admin } from '$texts/vi/admin';

  const t = texts(admin);
  const jobs = resource(() => get('/api/admin/jobs')).poll(10_000);
  const when = (at: string) => ({ time: clock(at), day: day(at) });
</script>

{#snippet list(shown: BackgroundJob[])}
  <ul>
    {#each shown as job (job.name)}
      <li>
        <b class={{ warn: job.failures }}>
          {#if job.failures}<TriangleAlert size={18} />{/if}{job.title}
        </b>
        <div>
          {#if job.last_error_at}
            <p class={job.failures ? 'warn' : 'meta'}>
              {t(job.failures ? 'jobs.failing' : 'jobs.failed', {
                ...when(job.last_error_at),
                error: job.last_error,
                n: job.failures,
              })}
            </p>
          {/if}
          <p class="meta">
            {job.last_success_at ? t('jobs.done', when(job.last_success_at)) : t('jobs.never')}
            {t('jobs.due', when(job.due_at))}
          </p>
        </div>
      </li>
    {/each}
  </ul>
{/snippet}

<Card label={t('jobs.title')}>
  <h3>{t('jobs.title')}</h3>
  <Loaded of={jobs}>
    {#snippet children(value)}
      {const failing = $derived(value.jobs.filter((job) => job.failures))}
      {const others = $derived(value.jobs.filter((job) => !job.failures))}
      {#if failing.length}
        <p role="status">{t('jobs.some_fail', { n: failing.length })}</p>
        {@render list(failing)}
      {:else}
        <p role="status">{t(others.length ? 'jobs.none_fail' : 'jobs.none')}</p>
      {/if}
      {#if others.length}
        <details>
          <summary>{t('jobs.others', { n: others.length })}</summary>
          {@render list(others)}
        </details>
      {/if}
    {/snippet}
  </Loaded>
</Card>

<style>
  p + ul {
    padding-top: 10px;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
  li {
    display: grid;
    gap: 2px 16px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  @media (min-width: 900px) {
    li {
      grid-template-columns: 2fr 3fr;
    }
  }
  b {
    font-weight: 600;
  }
  b :global(svg) {
    display: inline;
    margin-right: 8px;
    vertical-align: -3px;
  }
  .warn {
    color: var(--warn);
  }
</style>
