<!-- A session's petitions with their topics, which the officer can correct. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/monthly';
  import { labelOf, TOPICS, type Topic } from './month';

  interface Props {
    session: string;
    onchange: () => void;
    onclose: () => void;
  }
  let { session, onchange, onclose }: Props = $props();
  const url = $derived(`/api/officer/sessions/${session}/topics` as const);
  const found = resource(() => get(url));
  const options = TOPICS.map((value) => ({ value, label: labelOf(value) }));
  const action = new Action({ concurrent: true });

  const choose = (petition: string, topic: Topic | '') =>
    action.run(async () => {
      if (topic) found.value = await post(url, { petition, topic });
    });

  function close() {
    onchange();
    onclose();
  }
</script>

<Dialog title={t('topics.title')} onclose={close} onsubmit={close}>
  <Loaded of={found}>
    {#snippet children({ petitions })}
      {#each petitions as { id, text, topic, keywords, chosen } (id)}
        <Select
          label={text}
          hint={keywords.length
            ? t('topics.by', { words: keywords.join(', ') })
            : t(chosen ? 'topics.chosen' : 'topics.none')}
          {options}
          bind:value={() => topic, (to) => void choose(id, to)}
        />
      {/each}
    {/snippet}
  </Loaded>
  <ErrorText text={action.error} />
  {#snippet foot()}
    <Button kind="primary" type="submit" busy={action.busy}>{t('topics.done')}</Button>
  {/snippet}
</Dialog>
