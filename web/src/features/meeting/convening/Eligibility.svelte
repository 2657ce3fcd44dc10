<!-- The calculation of whether a cell may meet online. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { convene } from '$texts/vi/convene';

  let { cell }: { cell: string } = $props();
  const t = texts(convene);
  const eligibility = resource(() => get(`/api/cells/${cell}/eligibility`));
  const view = $derived(eligibility.value);
</script>

<h2>{t('eligible.title')}</h2>
{#if eligibility.error}<Banner urgent title={eligibility.error} />{/if}
{#if view}
  <Card ok={view.eligible}>
    <div class="verdict">
      <Chip kind={view.eligible ? 'ok' : 'warn'}>
        {#snippet icon()}{#if view?.eligible}<Check size={18} />{:else}<TriangleAlert
              size={18}
            />{/if}{/snippet}
        {view.eligible ? t('eligible.yes') : t('eligible.no')}
      </Chip>
      <p>{view.sentence}</p>
    </div>
    <dl>
      <dt>{t('eligible.members')}</dt>
      <dd>{view.members}</dd>
      <dt>{t('eligible.exempt')}</dt>
      <dd>− {view.exempt}</dd>
      <dt>{t('eligible.suspended')}</dt>
      <dd>− {view.suspended}</dd>
      <dt class="sum"><b>{t('eligible.denominator')}</b></dt>
      <dd class="sum"><b>= {view.denominator}</b></dd>
      <dt>{t('eligible.needed')}</dt>
      <dd>{view.needed}</dd>
      <dt><b>{t('eligible.cannot')}</b></dt>
      <dd><b>{view.cannot_meet}</b></dd>
    </dl>
    <p class="meta">
      {t('eligible.rule', { share: view.share, source: view.source, version: view.rule_version })}
    </p>
    <details>
      <summary>{t('eligible.rows')}</summary>
      <ul>
        {#each view.rows as row (row.member_id)}
          <li>
            <span>{row.name}</span>
            <span class="meta">
              {t(`circumstance.${row.circumstance}`)},
              {row.counted ? t('eligible.counted') : t('eligible.excluded')}{#if row.excluded_why}
                ({t(`eligible.why.${row.excluded_why}`)}){/if}
            </span>
          </li>
        {/each}
      </ul>
    </details>
  </Card>
{/if}
<Button small kind="quiet" href="/quy-dinh">{t('eligible.rules')}</Button>

<style>
  .verdict {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 8px;
  }
  dl {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 6px 16px;
    padding: 14px 0;
  }
  dd {
    text-align: right;
  }
  .sum {
    padding-top: 6px;
    border-top: 1px solid var(--line-strong);
  }
  summary {
    min-height: 48px;
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 16px;
    padding: 6px 0;
    border-top: 1px solid var(--line);
  }
</style>
