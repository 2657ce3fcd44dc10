<!-- The dialog that copies a cancelled or adjourned session into a new draft. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { post, ApiError } from '$lib/api/client';
  import type { SessionDetail } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { go } from '$lib/browser/router.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { convene } from '$texts/vi/convene';
  import { inWords, localTime, toIso } from '$lib/ui/date-input';

  interface Props {
    session: Pick<SessionDetail, 'id' | 'starts_at'>;
    onclose: () => void;
  }
  let { session, onclose }: Props = $props();
  const t = texts(convene);
  let starts = $state(untrack(() => localTime(new Date(session.starts_at))));
  let late = $state('');
  let lateAsked = $state(false);

  async function copy() {
    const body = { starts_at: toIso(starts), late_reason: late.trim() || null };
    try {
      const made = await post(`/api/sessions/${session.id}/copy`, body);
      go(`/phien/${made.id}`);
    } catch (error) {
      lateAsked ||= error instanceof ApiError && error.code === 'late_reason_needed';
      throw error;
    }
  }
</script>

<FormDialog title={t('copy.title')} act={t('copy.act')} cancel={t('cancel')} onact={copy} {onclose}>
  <p>{t('copy.line')}</p>
  <DateField label={t('draft.starts')} hint={inWords(starts)} hour bind:value={starts} required />
  {#if lateAsked}<Field label={t('copy.late')} bind:value={late} maxlength={500} />{/if}
</FormDialog>
