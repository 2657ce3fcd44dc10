<!-- Who must approve a recovery, and how to reach them. -->
<script lang="ts">
  import type { RecoveryFacts } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { recovery } from '$texts/vi/recovery';

  let { member, sent = false }: { member: RecoveryFacts; sent?: boolean } = $props();
  const t = texts(recovery);
  const present = $derived(member.approvers.filter((approver) => approver.in_session));
  const namesOf = (people: { name: string }[]) => people.map(({ name }) => name);
</script>

<p>
  <b>{t('needs', { names: namesOf(member.approvers).join(t('or')) })}</b>
  {#if present.length}
    {t('needs.here', { names: namesOf(present).join(', ') })}
  {:else if sent}
    {t('needs.call')}
    {#if member.reserves.length}{t('needs.reserve', { names: member.reserves.join(t('or')) })}{/if}
  {/if}
</p>
{#if member.dependent.length}
  <p class="meta">{t('needs.dependent', { names: member.dependent.join(', ') })}</p>
{/if}
