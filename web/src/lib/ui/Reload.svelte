<!-- The button for a sentence that asks to reload the page: not everybody knows another way. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { ui } from '$texts/vi/ui';
  import Button from './Button.svelte';

  let { why }: { why: string } = $props();
  const t = texts(ui);
</script>

{#if /ải lại trang|reload/i.test(why)}
  <Button small onclick={() => location.reload()}>{t('reload')}</Button>
{/if}
