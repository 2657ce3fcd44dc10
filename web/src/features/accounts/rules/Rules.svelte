<!-- The read-only page of the rules in force. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import { admin } from '$texts/vi/admin';
  import RulesPart from './RulesPart.svelte';

  const t = texts(admin);
</script>

<WorkPage title={t('tab.rules')} detail={self.installation?.name ?? ''}>
  <RulesPart readonly />
</WorkPage>
