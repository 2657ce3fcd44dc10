<!-- Sessions with their figures, and their download as spreadsheets from `path`. -->
<script lang="ts">
  import type { SessionSummary } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { figures } from '$texts/vi/figures';
  import { cellPath } from '../desk/measures';
  import Summary from './Summary.svelte';

  interface Props {
    sessions: SessionSummary[];
    path: string;
    /** What follows the file's name in its address. */
    query?: string;
    /** They are of several cells. */
    named?: boolean;
  }
  let { sessions, path, query = '', named = false }: Props = $props();
  const t = texts(figures);
  const PAGE = 60;
  let most = $state(PAGE);
  const odd = $derived(sessions.filter((one) => one.anomalies.length).length);
</script>

{#if sessions.length}
  <header>
    <h2>{t('sum', { n: sessions.length, odd })}</h2>
    <Button small href="{path}.xlsx{query}">{t('xlsx')}</Button>
    <Button small href="{path}.csv{query}">{t('csv')}</Button>
  </header>
  <Rows>
    {#each sessions.slice(0, most) as session (session.session_id)}
      <li>
        <div>
          <p>
            {#if named}<a href="/cap-tren/chi-bo/{cellPath(session)}">
                <b>{session.cell_name}</b>
              </a>{/if}
            {#if named && session.body_name}<span class="second">{session.body_name}</span>{/if}
            <a href="/ho-so/{session.session_id}">
              {day(session.opened_at ?? session.starts_at)}: {session.readable === false
                ? t('ask')
                : session.title}
            </a>
          </p>
          <Summary {session} />
        </div>
      </li>
    {/each}
  </Rows>
  {#if sessions.length > most}<Button onclick={() => (most += PAGE)}>{t('more')}</Button>{/if}
{:else}
  <p class="second">{t('none')}</p>
{/if}

<style>
  header,
  p,
  a {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 16px;
  }
  header {
    gap: 8px;
  }
  h2 {
    flex: 1 1 280px;
  }
  a {
    min-height: 48px;
  }
</style>
