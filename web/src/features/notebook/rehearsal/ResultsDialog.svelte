<!-- The results of a rehearsal, for a leader who is in it. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/rehearsal';
  import { loadLatest, REFRESH_MS } from './latest';
  import Results from './Results.svelte';
  import Share from './Share.svelte';

  let { onclose }: { onclose: () => void } = $props();
  const latest = resource(loadLatest).poll(REFRESH_MS);
  const action = new Action();
  const end = () => action.run(() => post(`/api/cells/${cell.id}/rehearsal/end`));
</script>

<Dialog title={t('results')} {onclose}>
  <Loaded of={latest}>
    {#snippet children({ rehearsal })}
      {#if rehearsal}
        <Results people={rehearsal.people} />
        <Share until={rehearsal.ends_at} />
      {/if}
    {/snippet}
  </Loaded>
  <ErrorText text={action.error} />
  {#snippet foot()}
    <Button busy={action.busy} onclick={end}>{t('end')}</Button>
    <Button kind="primary" onclick={onclose}>{t('cancel')}</Button>
  {/snippet}
</Dialog>
