<!-- The read-only page of the rules in force. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import { admin } from '$texts/vi/admin';
  import RulesPart from './RulesPart.svelte';

  const t = texts(admin);
</script>

<svelte:head><title>{t('tab.rules')}</title></svelte:head>

<WorkHeader title={t('tab.rules')} detail={self.installation?.name ?? ''} />
<main>
  <RulesPart readonly />
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    gap: 16px;
    width: 100%;
    max-width: 1080px;
    margin: 0 auto;
    padding: 20px var(--side) 40px;
  }
</style>
