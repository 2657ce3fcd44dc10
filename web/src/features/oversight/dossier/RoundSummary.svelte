<!-- The summary of a round of party groups, the same for the cell's leaders and for officers. -->
<script lang="ts">
  import type { components } from '$lib/api/schema';
  import { get } from '$lib/api/client';
  import { writtenMonth } from '$lib/i18n/month';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/round';

  let { id, officer = false }: { id: string; officer?: boolean } = $props();
  const summary = resource(() =>
    officer ? get(`/api/officer/sessions/${id}/round`) : get(`/api/sessions/${id}/round`),
  );
  const opinions = $derived(summary.value?.opinions ?? []);
  const items = $derived([...new Set(opinions.map(({ item }) => item))]);
  const TONES: Partial<Record<string, 'ok' | 'warn'>> = {
    reported: 'ok',
    broken_off: 'warn',
    awaited: 'warn',
  };
</script>

{#snippet came(counts: components['schemas']['RoundAttendance'])}
  <p>{t(counts.kept_out ? 'came.kept_out' : 'came', counts)}</p>
{/snippet}

<Loaded of={summary}>
  {#snippet children({ month, met, groups, attendance, cell_size, warnings, votes })}
    {const n = $derived(groups.filter(({ progress }) => progress === 'reported').length)}
    <div class={['round', { officer }]}>
      <Banner kind={met ? 'ok' : 'quiet'} title={t('progress', { n, groups: groups.length })}>
        {t(met ? 'met' : 'unmet', { month: writtenMonth(month) })}
      </Banner>
      {#each warnings as warning (warning)}<Banner title={warning} />{/each}
      <Card rows label={t('groups')}>
        <ul>
          {#each groups as group, at (at)}
            <li>
              <div class="head">
                {#if group.session_id}
                  <a href="/{officer ? 'ho-so' : 'phien'}/{group.session_id}">{group.name}</a>
                {:else}<b>{group.name}</b>{/if}
                <Chip kind={TONES[group.progress] ?? 'quiet'}>{t(`group.${group.progress}`)}</Chip>
              </div>
              {#if group.meets_at}
                <p class="meta">
                  {t('when', {
                    time: clock(group.meets_at),
                    day: day(group.meets_at),
                    chair: group.chair,
                  })}
                </p>
              {/if}
              {#if group.attendance}{@render came(group.attendance)}{/if}
            </li>
          {/each}
          {#if attendance.expected}
            <li>
              <b>{t('total')}</b>
              {@render came(attendance)}
              <p class="meta">{cell_size}</p>
            </li>
          {/if}
        </ul>
      </Card>
      {#if votes.length}<h2>{t('votes')}</h2>{/if}
      {#each votes as vote, at (at)}
        <Card>
          <b>{vote.text}</b>
          {#each vote.groups as own, line (line)}<p>{t('vote', own)}. {own.outcome}</p>{/each}
          <p class={{ meta: !vote.base }}>{vote.sentence}</p>
        </Card>
      {/each}
      {#if items.length}<h2>{t('opinions')}</h2>{/if}
      {#each items as item (item)}
        <h3>{item}</h3>
        <Card rows>
          <ul>
            {#each opinions.filter((one) => one.item === item) as opinion, at (at)}
              <li>
                <p class="meta">{opinion.group}: {opinion.source}</p>
                <p class="words">{opinion.text}</p>
                {#if opinion.replaced}
                  <p class="meta words">{t('replaced', { words: opinion.replaced })}</p>
                {/if}
                {#if opinion.outcome}<p><b>{opinion.outcome}</b></p>{/if}
              </li>
            {/each}
          </ul>
        </Card>
      {/each}
    </div>
  {/snippet}
</Loaded>

<style>
  .round {
    display: flex;
    flex-direction: column;
    gap: 12px;
    max-width: 52rem;
    overflow-wrap: anywhere;
  }
  .officer {
    padding: 16px;
  }
  li {
    padding: 8px 16px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 12px;
  }
  a {
    min-width: 48px;
    padding-block: 11px;
    font-weight: 600;
  }
  .words {
    white-space: pre-line;
  }
</style>
