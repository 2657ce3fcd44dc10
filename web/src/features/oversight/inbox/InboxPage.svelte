<!-- The layout of the inbox's two pages. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { router } from '$lib/browser/router.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import { t } from '$texts/vi/officer';

  let { children }: { children: Snippet } = $props();
  const sections = [
    { href: '/cap-tren/hop-thu', label: t('inbox.waiting') },
    { href: '/cap-tren/y-kien', label: t('tab.y-kien') },
  ].map((section) => ({ ...section, current: section.href === router.path }));
</script>

<WorkPage title={t('inbox')}>
  <Sections label={t('inbox')} {sections} />
  {@render children()}
</WorkPage>
