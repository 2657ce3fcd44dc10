<!-- The roster's part for one site, or for those online. It unfolds when somebody drops out. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import type { Person } from '$lib/api/types';
  import { clock } from '$lib/i18n/format';
  import { t } from '$texts/vi/sites';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import type { SiteGroup } from './site-groups';

  interface Props {
    controller: ConsoleController;
    group: SiteGroup;
    row: Snippet<[Person]>;
  }
  let { controller, group, row }: Props = $props();
  const name = $derived(group.site?.name ?? t('online'));
  const incomplete = $derived(group.present < group.people.length);
  let open = $derived(incomplete);

  const detail = $derived.by(() => {
    const { site } = group;
    if (!site) return t('online.detail');
    if (site.cut_off_at) return t('lost.since', { time: clock(site.cut_off_at) });
    return site.teller ? t('teller.is', { name: controller.name(site.teller) }) : '';
  });
</script>

<details bind:open aria-label={name}>
  <summary class={{ incomplete }}>
    <span class="place">
      <b>{name}</b>
      {#if detail}<span>{detail}</span>{/if}
    </span>
    <b>{group.present}/{group.people.length}</b>
    <ChevronRight size={20} />
  </summary>
  <ul>
    {#each group.people as person (person.id)}{@render row(person)}{/each}
  </ul>
</details>

<style>
  summary {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 57px;
    padding: 6px 20px;
    border-top: 1px solid var(--line);
    font-size: 1.125rem;
    list-style: none;
    cursor: pointer;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary :global(svg) {
    flex: none;
  }
  [open] summary {
    border-bottom: 1px solid var(--line);
  }
  [open] summary :global(svg) {
    rotate: 90deg;
  }
  .place {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    overflow-wrap: anywhere;
  }
  .place span {
    font-size: 1rem;
    line-height: 1.35;
    color: var(--ink-2);
  }
  .incomplete {
    background: var(--warn-tint);
    color: var(--warn);
  }
</style>
