<!-- The official members who are ready for the session, against the quorum. -->
<script lang="ts">
  import type { MemberAccess } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Card from '$lib/ui/Card.svelte';
  import { whoIsIn } from '$texts/vi/who-is-in';
  import QuorumMeter from '$features/meeting/console/QuorumMeter.svelte';

  let { members, needed }: { members: MemberAccess[]; needed: number } = $props();
  const t = texts(whoIsIn);
  const counted = $derived(members.filter((member) => member.counts));
  const ready = $derived(counted.filter((member) => member.ready).length);
  const missing = $derived(needed - ready);
</script>

<Card>
  <div class="count">
    <b class="number">{ready}/{counted.length}</b>
    <p>
      <b>{t('ready')}</b>
      <span class={{ short: missing > 0 }}>
        {missing > 0 ? t('ready.short', { needed, missing }) : t('ready.enough', { needed })}
      </span>
    </p>
    <div class="meter">
      <QuorumMeter
        present={ready}
        base={counted.length}
        ticks={[{ at: needed, label: t('ready.needed', { needed }) }]}
        label={t('ready')}
      />
    </div>
  </div>
</Card>

<style>
  .count {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
  }
  .number {
    font-size: 2.25rem;
  }
  p {
    display: grid;
    flex: 1 1 9rem;
  }
  .short {
    font-weight: 600;
    color: var(--warn);
  }
  .meter {
    flex: 2 1 14rem;
  }
</style>
