<!-- A kept summons with its agenda and papers. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import type { KeptSummons } from '$features/notebook/app/kept';
  import { clock, day } from '$lib/i18n/format';
  import { weekday } from '$lib/i18n/written';
  import Card from '$lib/ui/Card.svelte';
  import { t } from '$texts/vi/offline';

  let { summons, onopen }: { summons: KeptSummons; onopen: (address: string) => void } = $props();
  const at = $derived(summons.starts_at);

  function open(event: MouseEvent & { currentTarget: HTMLAnchorElement }) {
    event.preventDefault();
    onopen(event.currentTarget.pathname);
  }
</script>

<Card label={summons.title}>
  <p class="meta">{t('summons', { cell: summons.cell_name })}</p>
  <h2>{summons.title}</h2>
  <p><b>{clock(at)} {weekday(at)}, {day(at)}</b></p>
  <p class="second">{summons.place}</p>
  {#if summons.papers.length || summons.withheld}
    <h3>{t('papers')}</h3>
    {#each summons.papers as paper (paper.id)}
      <a href="/phien/{summons.id}/tai-lieu/{paper.id}" onclick={open}>
        <FileText size={22} /><span>{paper.name}</span>
      </a>
    {/each}
    {#if summons.withheld}<p class="meta">{t('withheld', { count: summons.withheld })}</p>{/if}
  {/if}
  <h3>{t('agenda')}</h3>
  <ol>
    {#each summons.items as item, index (index)}<li>{item}</li>{/each}
  </ol>
</Card>

<style>
  h3 {
    margin-top: 16px;
    font-size: 1em;
  }
  a {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 48px;
    font-weight: 600;
  }
  span {
    flex: 1;
    overflow-wrap: anywhere;
  }
  ol {
    padding-left: 1.6em;
    list-style: decimal;
  }
</style>
