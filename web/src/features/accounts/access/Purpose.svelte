<!-- The dialog in which an officer states why a recording is opened, for the access log. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { access, forRecord } from '$texts/vi/access';

  interface Props {
    base: DossierUrl;
    onstated: () => void;
    onclose: () => void;
  }
  let { base, onstated, onclose }: Props = $props();
  const t = texts(access);
  const USUAL = ['review', 'compare', 'complaint', 'inspect'] as const;
  const action = new Action();
  let other = $state('');
  let missing = $state('');

  const declare = (purpose: string) =>
    action.run(async () => {
      await post(`${base}/purpose`, { purpose });
      onstated();
    });

  function stateOther() {
    missing = other.trim().length < 3 ? t('ask.missing') : '';
    if (!missing) void declare(other.trim());
  }
</script>

<Dialog title={t('ask.why')} {onclose} onsubmit={stateOther}>
  <p class="second">{t('ask.why.help')}</p>
  {#each USUAL as one (one)}
    <Button class="purpose" busy={action.busy} onclick={() => declare(forRecord(`ask.${one}`))}>
      {t(`ask.${one}`)}
    </Button>
  {/each}
  <Field label={t('ask.other')} bind:value={other} maxlength={500} error={missing} />
  <ErrorText text={action.error} />
  {#snippet foot(close)}
    <Button onclick={close}>{t('cancel')}</Button>
    <Button kind="primary" type="submit" busy={action.busy}>{t('ask.open')}</Button>
  {/snippet}
</Dialog>
