<!-- The links between the two pages of "Báo cáo". They keep the month, if one is shown. -->
<script lang="ts">
  import Sections from '$lib/ui/Sections.svelte';
  import { t } from '$texts/vi/officer';

  let { period, figures = false }: { period: string; figures?: boolean } = $props();
</script>

<Sections
  label={t('reports')}
  sections={[
    { href: `/cap-tren/tong-hop?thang=${period}`, label: t('reports.summary'), current: !figures },
    { href: `/cap-tren/so-lieu?ky=${period}`, label: t('reports.figures'), current: figures },
  ]}
/>
