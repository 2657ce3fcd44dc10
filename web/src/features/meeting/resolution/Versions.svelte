<!-- The earlier versions of a draft, each with what it changed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import type { Draft } from '$features/session/protocol/draft';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import { t } from '$texts/vi/draft-stage';
  import DraftText from '$features/session/draft/DraftText.svelte';
  import { originOf } from '$features/session/draft/versions';

  let { session, draft, onclose }: { session: string; draft: Draft; onclose: () => void } =
    $props();
  const item = untrack(() => draft.id);
  let chosen = $state(untrack(() => String(Math.max(1, draft.version - 1))));
  const options = $derived(
    draft.versions.map(({ number }) => ({ value: `${number}`, label: t('version', { number }) })),
  );
  const text = resource(() =>
    get(`/api/sessions/${session}/resolutions/${item}/versions/${chosen}`),
  );
</script>

<Dialog title={t('versions')} wide {onclose}>
  <Select label={t('whichVersion')} {options} small bind:value={chosen} />
  <Loaded of={text}>
    {#snippet children(shown)}
      {const version = $derived(draft.versions.find((one) => one.number === shown.version))}
      <p class="second">
        <b>{t('version', { number: shown.version })}.</b>
        {#if version}{originOf(version)}.{/if}
        {#if shown.since < shown.version}{t('since', shown)}{/if}
      </p>
      <DraftText
        title={shown.title}
        titleRuns={shown.title_runs}
        parts={shown.parts}
        tasks={shown.tasks}
      />
      <Technical><p>{t('hash', shown)}</p></Technical>
    {/snippet}
  </Loaded>
  {#snippet foot()}<Button onclick={onclose}>{t('close')}</Button>{/snippet}
</Dialog>
