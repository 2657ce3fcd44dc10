<!-- A dialog that asks for the reason of a change to a convened session. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { convene } from '$texts/vi/convene';

  interface Props {
    title: string;
    line: string;
    /** What the button says. */
    act: string;
    onact: (reason: string) => Promise<void>;
    onclose: () => void;
    children?: Snippet;
  }
  let { title, line, act, onact, onclose, children }: Props = $props();
  const t = texts(convene);
  let reason = $state('');
  let missing = $state('');

  async function submit() {
    missing = reason.trim().length < 3 ? t('change.reason.missing') : '';
    if (!missing) await onact(reason.trim());
  }
</script>

<FormDialog {title} {act} cancel={t('cancel')} onact={submit} {onclose}>
  <p>{line}</p>
  {@render children?.()}
  <Field label={t('change.reason')} bind:value={reason} maxlength={500} required error={missing} />
  <CharacterNotice text={reason} />
</FormDialog>
