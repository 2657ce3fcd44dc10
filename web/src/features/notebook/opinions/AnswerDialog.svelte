<!-- An opinion, and the form for its answer. -->
<script lang="ts">
  import type { Action } from '$lib/state/action.svelte';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { opinions } from '$texts/vi/opinions';
  import Exchange from './Exchange.svelte';

  interface Props {
    opinion: components['schemas']['Opinion'];
    note?: string;
    action: Action;
    text: string;
    onact: () => Promise<unknown>;
    onclose: () => void;
  }
  let { opinion, note = '', action, text = $bindable(), onact, onclose }: Props = $props();
  const t = texts(opinions);
</script>

<FormDialog
  title={t('answer')}
  act={t('answer.send')}
  cancel={t('close')}
  {action}
  {onact}
  {onclose}
>
  <Exchange {opinion} named />
  {#if note}<p class="meta">{note}</p>{/if}
  <Field
    label={t('answer.text')}
    hint={t('answer.hint')}
    rows={4}
    maxlength={4000}
    bind:value={text}
  />
</FormDialog>
