<!-- The paper that the chair shows to everybody. The chair leads; the others follow or browse. -->
<script lang="ts">
  import Eye from '@lucide/svelte/icons/eye';
  import { errorMessage } from '$lib/api/client';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/reader';
  import type { ContentProps } from './content';
  import type { Place } from '$features/documents/papers/paper';
  import { samePlace } from '$features/documents/papers/places';
  import Reader from '$features/documents/papers/Reader.svelte';
  import { paperSource } from '$features/documents/papers/source';

  /** Several steps in a row make one entry of the log. */
  const SETTLE_MS = 700;

  let { live, passive = false }: ContentProps = $props();
  const paperOf = paperSource();
  const shown = $derived(live.view?.shown);
  const id = $derived(shown?.document);
  const document = $derived(live.view?.documents.find((one) => one.id === id));
  const leads = $derived(!passive && live.may('show-paper'));
  /** The chair's own choice, until the server has it. */
  let chosen = $state.raw<Place | null>(null);
  const place = $derived(chosen ?? shown);
  let browsing = $state(false);
  let error = $state('');

  function give(command: string, body = {}) {
    error = '';
    return live.give(command, body).catch((cause) => {
      error = errorMessage(cause);
      chosen = null;
    });
  }

  $effect(() => {
    if (!chosen) return;
    const body = { ...chosen, document: id };
    const timer = setTimeout(() => void give('show-paper', body), SETTLE_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    if (chosen && (!leads || (shown && samePlace(chosen, shown)))) chosen = null;
  });
</script>

{#if live.view && document && place}
  {#key id}
    {const paper = $derived(paperOf(live.view.id, document))}
    <p class="sr" role="status">{t('place', { name: document.name, page: place.page })}</p>
    <Reader
      {paper}
      {place}
      {passive}
      bind:browsing
      onlead={leads ? (to) => (chosen = to) : undefined}
    >
      {#snippet lead()}
        <span class="wide">
          <Chip>
            {#snippet icon()}<Eye size={18} />{/snippet}
            {t(browsing ? 'alone' : 'together')}
          </Chip>
        </span>
        {#if !leads}
          <span class="narrow"><Chip>{t(browsing ? 'alone' : 'togetherShort')}</Chip></span>
        {/if}
        {#if leads}
          <ToolButton onclick={() => ((chosen = null), give('put-paper-away'))}>
            {t('putAway')}
          </ToolButton>
        {/if}
      {/snippet}
      {#snippet foot()}<ErrorText text={error} />{/snippet}
    </Reader>
  {/key}
{/if}

<style>
  .narrow {
    display: none;
  }
  @container (max-width: 44rem) {
    .wide {
      display: none;
    }
    .narrow {
      display: inline;
    }
  }
</style>
