<!-- One body: what lies below it, its cells and its history. -->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { get } from '$lib/api/client';
  import type { ManagedBody } from '$lib/api/types';
  import { existing } from './tree';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { bodies } from '$texts/vi/bodies';
  import AwaitsApproval from '../access/AwaitsApproval.svelte';
  import BodyDialog from './BodyDialog.svelte';
  import BodyList from './BodyList.svelte';
  import CellChoice from './CellChoice.svelte';
  import ChangeDialog from './ChangeDialog.svelte';
  import { addressOf, cellsWithKeys, kindsFor } from './changes';
  import LongList from './LongList.svelte';
  import MoveCellsDialog from './MoveCellsDialog.svelte';

  interface Props {
    all: ManagedBody[];
    body: ManagedBody;
    onchange: () => void;
  }
  let { all, body, onchange }: Props = $props();
  const t = texts(bodies);
  const id = $derived(body.id);
  const detail = resource(() => get(`/api/admin/bodies/${id}`));
  const cells = $derived(detail.value?.cells ?? []);
  const successor = $derived(all.find((one) => one.id === body.successor_id));
  const chosen = new SvelteSet<string>();
  let open = $state<'add' | 'edit' | 'change' | 'move' | ''>('');
  let waits = $state(false);

  const onclose = () => (open = '');
  function ondone(waiting = false) {
    waits = waiting;
    onclose();
    chosen.clear();
    onchange();
    void detail.reload();
    if (waiting) scrollTo(0, 0);
  }
</script>

{#if waits}<AwaitsApproval />{/if}
{#if body.until && successor}
  <Banner kind="quiet" title={t('merged', { name: successor.name, day: day(body.until) })}>
    {#snippet action()}
      <Button small href={addressOf(successor.id)}>{t('merged.open')}</Button>
    {/snippet}
  </Banner>
{:else if body.until}
  <Banner kind="quiet" title={t('ended', { day: day(body.until) })} />
{:else}
  <div class="line">
    <Button small onclick={() => (open = 'edit')}>{t('edit')}</Button>
    {#if kindsFor(all, body).length}
      <Button small onclick={() => (open = 'change')}>{t('change')}</Button>
    {/if}
    <Button small href="/quan-tri?phan=staff&cap-uy={id}">{t('staff')}</Button>
    {#if body.level !== 'base'}
      <Button small onclick={() => (open = 'add')}>{t('add')}</Button>
    {/if}
  </div>
{/if}
{#if all.some((one) => one.parent_id === id)}
  <h2>{t('lower')}</h2>
  <BodyList {all} parent={id} />
{:else if all.length === 1 && self.has('administrator')}
  <p class="second">{t('lower.none')}</p>
{/if}
<Loaded of={detail}>
  {#snippet children({ history })}
    {#if cells.length}
      <section>
        <h2>{t('cells')}</h2>
        <CellChoice {cells} chosen={existing(all).length > 1 ? chosen : undefined} />
        {#if chosen.size}
          <div class="bar">
            <Button kind="primary" onclick={() => (open = 'move')}>
              {t('cells.move', { n: chosen.size })}
            </Button>
          </div>
        {/if}
      </section>
    {/if}
    {#if history.length}
      <h2>{t('history')}</h2>
      <LongList items={history} key={(one) => one} first={10}>
        {#snippet row(change)}
          <div>
            <span>{change.subject}</span>
            <span class="meta">
              {#if change.day}{t('history.since', {
                  day: day(change.day),
                  document: change.document,
                })}{/if}
              {#if change.entered_by}{t('history.by', { name: change.entered_by })}{/if}
            </span>
          </div>
        {/snippet}
      </LongList>
    {/if}
  {/snippet}
</Loaded>

{#if open === 'add'}
  <BodyDialog parent={body} {ondone} {onclose} />
{:else if open === 'edit'}
  <BodyDialog {body} parent={all.find((one) => one.id === body.parent_id)} {ondone} {onclose} />
{:else if open === 'change'}
  <ChangeDialog {all} {body} {cells} {ondone} {onclose} />
{:else if open === 'move'}
  <MoveCellsDialog {all} {body} cells={cellsWithKeys(cells, chosen)} {ondone} {onclose} />
{/if}

<style>
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  h2 {
    font-size: 1.25rem;
  }
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .bar {
    position: sticky;
    bottom: var(--tabs, 0);
    padding-block: 12px;
    background: var(--paper);
  }
</style>
