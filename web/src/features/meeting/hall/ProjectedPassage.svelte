<!-- The passage of a draft that is voted on. Nobody scrolls a projector, so it turns its pages. -->
<script lang="ts">
  import type { Motion, SessionView } from '$lib/api/types';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import AmendmentWords from '$features/session/draft/AmendmentWords.svelte';
  import Warnings from '$features/session/draft/Warnings.svelte';
  import { draftOf } from '$features/session/protocol/draft';
  import { amendmentOf, leadOf } from '$features/session/protocol/question';
  import { t } from '$texts/vi/projector';

  interface Props {
    view: SessionView;
    motion: Motion;
    /** Leaves room for names or a face. */
    short: boolean;
  }
  let { view, motion, short }: Props = $props();
  const PAGE_MS = 12_000;
  const amendment = $derived(amendmentOf(view, motion.draft?.amendment));
  let available = $state(0);
  let needed = $state(0);
  const begun = Date.now();
  const turns = $derived(Math.floor(Math.abs(reactiveNow() - begun) / PAGE_MS));
  /** Pages overlap, so that a line cut at the edge is whole on the next one. */
  const step = $derived(0.75 * available);
  const pages = $derived(step ? 1 + Math.ceil((needed - available) / step) : 1);
  const page = $derived(turns % pages);
</script>

<div class={['frame', { short }]} bind:clientHeight={available}>
  <div
    class="passage"
    style:top="{-Math.min(page * step, needed - available)}px"
    bind:clientHeight={needed}
  >
    {#if amendment?.action === 'change'}<AmendmentWords {amendment} />
    {:else}<p class="quotation">{motion.text.slice(leadOf(motion).length)}</p>{/if}
    <Warnings sentences={draftOf(view, motion.item_id)?.vote_warnings} />
  </div>
</div>
{#if pages > 1}<b>{t('page', { page: page + 1, pages })}</b>{/if}

<style>
  .frame {
    max-height: 54vh;
    margin: 0.2em 0;
    overflow: hidden;
  }
  .short {
    max-height: 26vh;
  }
  .passage {
    position: relative;
    display: flow-root;
  }
  .quotation {
    white-space: pre-line;
  }
  b {
    float: right;
  }
</style>
