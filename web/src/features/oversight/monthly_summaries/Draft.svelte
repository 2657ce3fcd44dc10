<!-- The page on which a month's summary is written and signed. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { writtenMonth } from '$lib/i18n/month';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/monthly';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import DraftForm from './DraftForm.svelte';
  import { bodyPage, monthAtHand, monthUrl } from './month';

  let { body }: { body: string } = $props();
  const month = $derived(monthAtHand());
  const found = resource(() => get(`${monthUrl(body, month)}/draft`), { clear: true });
</script>

<WorkPage
  title={t('summary', { month: writtenMonth(month) })}
  detail={found.value?.body_name}
  back={bodyPage(body, month)}
>
  <Loaded of={found}>
    {#snippet children(first)}<DraftForm {body} {month} {first} />{/snippet}
  </Loaded>
</WorkPage>
