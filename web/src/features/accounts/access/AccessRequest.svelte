<!-- The dialog in which an officer asks for access to a session or a cell that others follow. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { AskBody, Grants } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { access } from '$texts/vi/access';

  interface Props {
    title: string;
    of: Partial<AskBody>;
    followers?: readonly string[];
    onasked: (grants: Grants) => void;
    onclose: () => void;
  }
  let { title, of, followers = [], onasked, onclose }: Props = $props();
  const t = texts(access);
  let purpose = $state('');
  let missing = $state('');

  async function ask() {
    missing = purpose.trim().length < 3 ? t('ask.missing') : '';
    if (!missing) onasked(await post('/api/officer/grants', { ...of, purpose }));
  }
</script>

<FormDialog {title} act={t('grant.send')} cancel={t('cancel')} onact={ask} {onclose}>
  {#if followers.length}<p>{t('grant.followers', { names: followers.join(', ') })}</p>{/if}
  <p class="second">{t('grant.ask.help')}</p>
  <Field label={t('grant.purpose')} bind:value={purpose} rows={3} maxlength={500} error={missing} />
</FormDialog>
