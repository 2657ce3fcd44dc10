<!-- The signs that a request to get back in may not come from the member, and what it costs. -->
<script lang="ts">
  import type { RecoveryFacts } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import { recovery } from '$texts/vi/recovery';

  let { member }: { member: RecoveryFacts } = $props();
  const t = texts(recovery);
</script>

{#if member.makes_dependent}
  <Banner title={t('warn.dependent', { name: member.name })}>{t('warn.dependent.next')}</Banner>
{/if}
{#if member.in_session}
  <Banner title={t('warn.inSession')}>{t('warn.inSession.next')}</Banner>
{/if}
{#if member.number_change}
  {const { by, at } = $derived(member.number_change)}
  <Banner title={t('warn.number', { by, day: day(at) })}>{t('warn.number.next')}</Banner>
{/if}
