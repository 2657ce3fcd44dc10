<!-- Unusual access: who read many dossiers in a short time or at night, with the numbers. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { UnusualReading, UnusualReadings } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { access } from '$texts/vi/access';
  import AccessLog from './AccessLog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';

  const t = texts(access);
  const readings = resource(() => get('/api/admin/readings'));
  const searches = resource(() => get('/api/admin/searches'));

  const sum = (one: UnusualReading, by: UnusualReadings) =>
    one.kind === 'many'
      ? t('unusual.many', { n: one.dossiers, minutes: by.minutes, limit: by.many })
      : t('unusual.night', { n: one.dossiers, from: by.night_from, to: by.night_to });
  const when = ({ first, last }: UnusualReading) =>
    t('unusual.when', { from: clock(first), day: day(first), to: clock(last), until: day(last) });
</script>

{#snippet list(title: string, value: UnusualReadings | null | undefined)}
  <h3>{title}</h3>
  {#if !value}
    <p class="second">{t('unusual.unknown')}</p>
  {:else if value.found.length}
    <Rows>
      {#each value.found as one, i (i)}
        <li>
          <div>
            <b>{one.name}</b>
            <span>{sum(one, value)}</span>
            <span class="meta">{when(one)}</span>
          </div>
        </li>
      {/each}
    </Rows>
  {:else}
    <p class="second">{t('unusual.none')}</p>
  {/if}
{/snippet}

<p class="second">{t('unusual.help')}</p>
<Loaded of={readings}>
  {#snippet children(value)}
    {@render list(t('unusual.here'), value)}
    {#if value.has_committee}{@render list(t('unusual.committee'), value.committee)}{/if}
    {#if value.committee && value.silent?.length}
      <p class="second">{t('unusual.silent', { names: value.silent.join(', ') })}</p>
    {/if}
  {/snippet}
</Loaded>
<Loaded of={searches}>
  {#snippet children(record)}{#if record.lines.length}<AccessLog
        title={t('searches')}
        {record}
      />{/if}{/snippet}
</Loaded>
