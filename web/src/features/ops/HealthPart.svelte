<!-- The server's health checks, and the fixity checks below them. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { getReadiness } from '$lib/api/health';
  import { lookUp, texts } from '$lib/i18n';
  import { clockSeconds } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import { admin } from '$texts/vi/admin';
  import FixityChecks from '$features/archive/FixityChecks.svelte';
  import JobList from './JobList.svelte';

  const t = texts(admin);
  const readiness = resource(async () => ({ ...(await getReadiness()), at: new Date() }));
  readiness.poll(10_000);
  const health = $derived(readiness.value);
  const failed = $derived(!!readiness.error);
</script>

{#if health}
  <Card ok={health.status === 'ok' && !failed}>
    <p class={['word', health.status === 'ok' && !failed ? 'ok' : 'warn']} role="status">
      {#if health.status === 'ok' && !failed}<Check size={24} />{t('health.ready')}
      {:else}<TriangleAlert size={24} />{t('health.not_ready')}{/if}
    </p>
    <p class="meta">{t('health.checked', { time: clockSeconds(health.at) })}</p>
    <ul>
      {#each Object.entries(health.checks) as [name, word] (name)}
        <li>
          <span>{lookUp(admin, `health.${name}`) ?? name}</span>
          <b class={word === 'ok' ? 'ok' : 'warn'}>
            {#if word === 'ok'}<Check size={18} />{t('health.ok')}
            {:else}<TriangleAlert size={18} />{lookUp(admin, `health.word.${word}`) ??
                t('health.word.away')}{/if}
          </b>
        </li>
      {/each}
    </ul>
  </Card>
  {#if health.sign_in === 'slowed'}
    <Card>
      <p class="word warn"><TriangleAlert size={24} />{t('health.slowed')}</p>
      <p>{t('health.slowedWhy')}</p>
    </Card>
  {/if}
{:else if failed}
  <p class="warn" role="alert">{t('health.not_ready')}</p>
{:else}
  <p class="second">{t('loading')}</p>
{/if}
<div><Button small kind="quiet" onclick={readiness.reload}>{t('health.again')}</Button></div>
<JobList />
<FixityChecks />

<style>
  .word,
  b {
    display: flex;
    align-items: center;
    gap: 10px;
    font-weight: 600;
  }
  .word {
    font-size: 1.25rem;
  }
  ul {
    padding-top: 10px;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 4px 16px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
