<!-- Tells an approver that the account was signed in to after the request. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import { recovery } from '$texts/vi/recovery';

  let { at }: { at: string | null | undefined } = $props();
  const t = texts(recovery);
</script>

{#if at}
  <Banner title={t('warn.signedIn', { time: clock(at), day: day(at) })}>
    {t('warn.signedIn.next')}
  </Banner>
{/if}
