<!-- The button with which a party group's head, or a leader, sets the group's time in a round. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { post } from '$lib/api/client';
  import type { SessionDetail } from '$lib/api/types';
  import { go } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { inWords, localTime, toIso } from '$lib/ui/date-input';
  import { t } from '$texts/vi/round';

  let { session, onchange }: { session: SessionDetail; onchange: () => unknown } = $props();
  let asking = $state(false);
  let starts = $state(untrack(() => localTime(new Date(session.starts_at))));
  let place = $state(untrack(() => session.place));
  const title = $derived(t(session.stage === 'convened' ? 'choose' : 'again'));

  async function send() {
    const body = { starts_at: toIso(starts), place, revision: session.revision };
    // After a refusal too, so that the next try has the present revision.
    const { id } = await post(`/api/sessions/${session.id}/round/time`, body).finally(onchange);
    asking = false;
    if (id !== session.id) go(`/phien/${id}`);
  }
</script>

<Button small onclick={() => (asking = true)}>{title}</Button>
{#if asking}
  <FormDialog
    {title}
    act={t('send')}
    cancel={t('cancel')}
    onact={send}
    onclose={() => (asking = false)}
  >
    <DateField label={t('starts')} hint={inWords(starts)} hour bind:value={starts} required />
    <Field label={t('place')} bind:value={place} maxlength={200} required />
  </FormDialog>
{/if}
