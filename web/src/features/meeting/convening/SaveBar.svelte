<!-- The bar below a draft that is not saved yet. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { convene } from '$texts/vi/convene';

  interface Props {
    title: string;
    form: { isSaving: () => boolean; saveNow: () => Promise<void> };
  }
  let { title, form }: Props = $props();
  const t = texts(convene);
</script>

<NextStepBar {title} brief>
  {#snippet step()}
    <Button kind="primary" busy={form.isSaving()} onclick={form.saveNow}>{t('draft.save')}</Button>
  {/snippet}
</NextStepBar>
