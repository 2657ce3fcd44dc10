<!-- The bar below a draft that is not saved yet. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { convene } from '$texts/vi/convene';

  interface Props {
    title: string;
    form: { isSaving: () => boolean; saveNow: () => Promise<void> };
    /** Given if the draft can be saved and convened with one press. */
    onconvene?: () => void;
  }
  let { title, form, onconvene }: Props = $props();
  const t = texts(convene);
  const busy = $derived(form.isSaving());
</script>

<NextStepBar {title} brief>
  {#snippet step()}
    <Button kind={onconvene ? 'second' : 'primary'} {busy} onclick={form.saveNow}>
      {t('draft.save')}
    </Button>
    {#if onconvene}
      <Button kind="primary" {busy} onclick={onconvene}>{t('draft.save.convene')}</Button>
    {/if}
  {/snippet}
</NextStepBar>
