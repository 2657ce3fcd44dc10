<!-- The dialog in which an officer states why a recording is opened, for the access log. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { access, forRecord } from '$texts/vi/access';

  interface Props {
    onstated: (purpose: string) => void;
    onclose: () => void;
  }
  let { onstated, onclose }: Props = $props();
  const t = texts(access);
  const USUAL = ['review', 'compare', 'complaint', 'inspect'] as const;
  let other = $state('');
  let missing = $state('');

  function stateOther() {
    missing = other.trim().length < 3 ? t('ask.missing') : '';
    if (!missing) onstated(other.trim());
  }
</script>

<Dialog title={t('ask.why')} {onclose} onsubmit={stateOther}>
  <p class="second">{t('ask.why.help')}</p>
  {#each USUAL as one (one)}
    <Button class="purpose" onclick={() => onstated(forRecord(`ask.${one}`))}>
      {t(`ask.${one}`)}
    </Button>
  {/each}
  <Field label={t('ask.other')} bind:value={other} maxlength={500} error={missing} />
  {#snippet foot(close)}
    <Button onclick={close}>{t('cancel')}</Button>
    <Button kind="primary" type="submit">{t('ask.open')}</Button>
  {/snippet}
</Dialog>
