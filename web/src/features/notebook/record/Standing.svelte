<!-- A member's standing, dates and contact. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import { phone } from '$lib/i18n/phone';
  import Card from '$lib/ui/Card.svelte';
  import { t } from '$texts/vi/record';
  import { t as roster } from '$texts/vi/roster';
  import type { MemberRecord } from '$lib/api/types';

  let { standing: one }: { standing: MemberRecord['standing'] } = $props();
  const kind = $derived(
    [
      t(`kind.${one.kind}`),
      ...one.offices.map((office) => t(office)),
      ...(['exempt', 'suspended', 'detained'] as const)
        .filter((key) => one[key])
        .map((key) => t(key)),
      ...(one.temporary === 'none' ? [] : [t(one.temporary)]),
    ].join(', '),
  );
  const dated = (date: string | null) => (date ? day(date) : t('unknown'));
  const facts = $derived(
    [
      [t('kind'), kind],
      [roster('admitted_on'), dated(one.admitted_on)],
      one.kind === 'official'
        ? [roster('official_on'), dated(one.official_on)]
        : [t('probation'), dated(one.probation_ends)],
      [t(`left.${one.left_reason}`), one.left_at && day(one.left_at)],
      [t('destination'), one.left_at && one.transferred_to],
      [t('phone'), phone(one.phone)],
      [t('email'), one.email],
    ].filter(([, value]) => value),
  );
</script>

<Card>
  <h2>{one.name}</h2>
  <p class="second">{one.cell_name}</p>
  <dl>
    {#each facts as [label, value] (label)}
      <div>
        <dt class="second">{label}</dt>
        <dd>{value}</dd>
      </div>
    {/each}
  </dl>
</Card>

<style>
  dl {
    margin: 12px 0 0;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 16px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
  }
  dd {
    margin: 0;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
