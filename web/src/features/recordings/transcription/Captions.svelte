<!-- Live captions, in a box of fixed height so that nothing moves under a finger. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import { captions } from '$texts/vi/captions';
  import { feed } from './feed.svelte';
  import { availability } from './availability.svelte';
  import ReadBack from './ReadBack.svelte';
  import CaptionLines from './CaptionLines.svelte';
  import { keepInView } from './scroll';

  let { session, above }: { session: string; above?: Snippet } = $props();
  const t = texts(captions);
  let back = $state(false);
  $effect(() => feed.follow(session));
</script>

<section
  class="on-stage"
  aria-label={t('captions')}
  {@attach (box) => keepInView(box, availability.pressed)}
>
  <!-- The name stays in sight when a long speech has pushed its beginning out. -->
  <header>
    <b>{feed.lines.at(-1)?.name ?? ''}</b>
    <span>
      {#if feed.lines.length}{t('machineShort')}. <u>{t('back')}</u>{:else}{t('machine')}{/if}
    </span>
  </header>
  <CaptionLines />
  {#if feed.lines.length}<button aria-label={t('back')} onclick={() => (back = true)}></button>{/if}
</section>
{#if back}
  <ReadBack label={t('back')} lines={feed.lines} fromEnd {above} onclose={() => (back = false)} />
{/if}

<style>
  section {
    --leading: 1.4;
    position: relative;
    flex: none;
    padding: 8px 16px 10px;
    background: var(--stage-2);
    font-size: 1.5rem;
  }
  header {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    font-size: min(0.9375rem, 17px);
    white-space: nowrap;
  }
  b {
    overflow: hidden;
    /* People are called by the end of their name. */
    direction: rtl;
    text-overflow: ellipsis;
    color: var(--gold);
  }
  span {
    color: var(--on-stage-2);
  }
  button {
    position: absolute;
    inset: 0;
    width: 100%;
    border: 0;
    background: none;
    outline-offset: -3px;
  }
</style>
