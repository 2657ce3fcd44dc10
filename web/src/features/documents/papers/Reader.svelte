<!-- The one reader of papers: the text in large type, or the pictures of its pages.
     It fills its parent and scrolls inside it. -->
<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import Image from '@lucide/svelte/icons/image';
  import Search from '@lucide/svelte/icons/search';
  import Text from '@lucide/svelte/icons/text-align-start';
  import ZoomIn from '@lucide/svelte/icons/zoom-in';
  import { resource } from '$lib/state/resource.svelte';
  import { textSize } from '$lib/browser/text-size.svelte';
  import Button from '$lib/ui/Button.svelte';
  import TextSize from '$lib/ui/TextSize.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/reader';
  import Blocks from './Blocks.svelte';
  import Find from './Find.svelte';
  import PagePicture from './PagePicture.svelte';
  import type { Paper, Place, TextBlock } from './paper';
  import { blockPlace, firstBlockOf, markedBlock, pagePlace, stepFrom } from './places';
  import { blocksInSight, scrollToBlock, scrollToDoubt, showFound } from './scrolling';
  import Steps from './Steps.svelte';

  interface Props {
    /** Another paper needs another reader: key it. */
    paper: Paper;
    /** The page at which it opens. */
    start?: number;
    /** The place that everybody is shown. The reader follows it unless the person browses. */
    place?: Place | null;
    browsing?: boolean;
    /** A block to mark and keep in sight instead, such as the one that is read aloud. */
    heard?: number | null;
    /** No controls. */
    passive?: boolean;
    /** The level of the heading above the reader. */
    under?: number;
    /** The person leads: a press on a block, or a step, chooses the place for everybody. */
    onlead?: (place: Place) => void;
    /** A block was pressed. */
    onpress?: (block: number) => void;
    /** The furthest page in sight. */
    onreach?: (page: number) => void;
    lead?: Snippet;
    /** After the text or the picture. */
    end?: Snippet;
    foot?: Snippet<[TextBlock[]]>;
  }
  let {
    paper: given,
    start = 1,
    place: told = null,
    browsing = $bindable(false),
    heard = null,
    passive = false,
    under = 1,
    onlead,
    onpress,
    onreach,
    lead,
    end,
    foot,
  }: Props = $props();

  /** Pixels from which a page's picture can be read. */
  const WIDE = 700;
  const paper = untrack(() => given);
  // Every view brings new objects, and only another place may scroll the text.
  const spelled = $derived(JSON.stringify(told && [told.page, told.block, told.mark]));
  const place = $derived(spelled ? untrack(() => told) : null);
  const loaded = resource(paper.text);
  loaded.poll(() => !!loaded.value?.pending && 20_000);
  const text = $derived(loaded.value);
  const blocks = $derived(text?.blocks ?? []);
  const ready = $derived(!!text || !!loaded.error);

  let area = $state<HTMLElement>();
  let width = $state(0);
  // svelte-ignore state_referenced_locally
  let ownPage = $state(start);
  let chosen = $state<'text' | 'picture' | null>(null);
  let large = $state(false);
  let query = $state<string | null>(null);

  const followed = $derived(browsing ? null : place);
  const page = $derived(followed?.page ?? ownPage);
  const marked = $derived(heard ?? (place && markedBlock(blocks, place)));
  const target = $derived(place && (marked ?? firstBlockOf(blocks, place.page)));
  /** A page that is shown as such is a picture, where the screen is wide enough to read it. */
  const wantsPicture = $derived(
    !!place &&
      (!!text?.unread.includes(place.page) ||
        (place.block === null && (width >= WIDE || !!onlead))),
  );
  const pictured = $derived(!blocks.length || (chosen ? chosen === 'picture' : wantsPicture));
  const beside = $derived(!pictured && !passive && text?.source === 'ocr' && width >= 1.3 * WIDE);
  const notice = $derived.by(() => {
    if (text?.pending) return t('pending');
    if (text && !blocks.length) return t('noText');
    return text?.source === 'ocr' && !pictured ? t('ocr') : loaded.error;
  });

  // The text opens at the page, also after the switch from its picture.
  $effect(() => {
    if (!area || !ready) return;
    if (pictured) return void (page && area.scrollTo(0, 0));
    untrack(() => {
      scrollToBlock(area!, firstBlockOf(blocks, page));
      if (!place) scrolled();
    });
  });

  $effect(() => {
    void [width, textSize.rem];
    const wanted = heard ?? (followed && target);
    if (area && !pictured && wanted !== null) scrollToBlock(area, wanted);
  });

  function scrolled() {
    if (!area || pictured) return;
    const [first, last] = blocksInSight(area, blocks.length);
    const atEnd = area.scrollTop + area.clientHeight >= area.scrollHeight - 40;
    if (target !== null && !passive) browsing = target < first - 1 || target > last;
    ownPage = blocks[first]!.page;
    onreach?.(atEnd && !text?.cut ? paper.pages : blocks[last]!.page);
  }

  function goTo(to: Place) {
    chosen = null;
    browsing = false;
    onlead?.(to);
  }

  function showPicture(wanted: number) {
    if (onlead) return goTo(pagePlace(wanted));
    ownPage = wanted;
    chosen = 'picture';
    browsing = !!place && wanted !== place.page;
  }

  function showText() {
    if (onlead) goTo(blockPlace(blocks, firstBlockOf(blocks, page)));
    else chosen = 'text';
  }

  function step(by: 1 | -1) {
    const between = text && place && onlead && (!pictured || text.unread.includes(page));
    const to = between && blocks.length ? stepFrom(blocks, text.unread, place, by) : null;
    if (to) goTo(to);
    else if (pictured) showPicture(Math.min(paper.pages, Math.max(1, page + by)));
  }

  /** A press that ends a selection is none. The keyboard has the two step buttons. */
  function pressed({ target }: MouseEvent) {
    const index = (target as Element).closest<HTMLElement>('[data-block]')?.dataset.block;
    if (index === undefined || !getSelection()?.isCollapsed) return;
    if (onlead) goTo(blockPlace(blocks, Number(index)));
    else onpress?.(Number(index));
  }

  export async function showDoubt(nth: number) {
    chosen = 'text';
    await tick();
    if (area) scrollToDoubt(area, nth);
  }

  function rejoin() {
    chosen = null;
    browsing = false;
    area?.focus({ preventScroll: true });
  }
</script>

<div class={['reader', { passive, beside, shared: place }]} bind:clientWidth={width}>
  {#if !passive}
    <div class="tools">
      <div class="lead">{@render lead?.()}</div>
      {#if pictured}
        <ToolButton onclick={() => (large = !large)}>
          <ZoomIn size={22} /><span class="word">{t(large ? 'zoomOut' : 'zoomIn')}</span>
        </ToolButton>
        {#if blocks.length}
          <ToolButton onclick={showText}><Text size={22} />{t('text')}</ToolButton>
        {/if}
      {:else}
        <TextSize />
        {#if !place}
          <ToolButton onclick={() => (query = query === null ? '' : null)}>
            <Search size={22} /><span class="word">{t('search')}</span>
          </ToolButton>
        {/if}
        <ToolButton onclick={() => showPicture(page)}>
          <Image size={22} /><span class="word">{t('picture')}</span>
        </ToolButton>
      {/if}
      {#if onlead}<Steps {page} pages={paper.pages} onstep={step} />{/if}
    </div>
    {#if query !== null && !pictured}
      <Find {blocks} bind:query onfound={(nth) => showFound(area!, nth)} />
    {/if}
  {/if}
  {#if notice}
    <p class="notice" role="status">
      {notice}
      {#if loaded.error && !passive}<Button small onclick={loaded.reload}>{t('retry')}</Button>{/if}
    </p>
  {/if}
  <div class="panes">
    <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
    <div
      class={['area', { pictured: pictured && ready, leads: onlead }]}
      tabindex="0"
      role="document"
      aria-label={paper.name}
      bind:this={area}
      onscroll={scrolled}
      onclick={pressed}
    >
      {#if !ready}
        <p class="meta" role="status">{t('loading')}</p>
      {:else if pictured}
        {const fit = $derived(passive ? 'whole' : large ? 'large' : 'width')}
        <PagePicture {paper} {page} {fit} onshown={() => onreach?.(page)} />
      {:else if text}
        <div class="text" style:--size={passive ? undefined : textSize.rem}>
          <Blocks
            {paper}
            {text}
            {under}
            {marked}
            query={query ?? ''}
            onpicture={passive ? undefined : showPicture}
          />
          {#if text.cut}<p class="meta">{t('cut')}</p>{/if}
        </div>
      {/if}
      {#if ready}{@render end?.()}{/if}
    </div>
    {#if beside}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="area pictured" tabindex="0" role="group" aria-label={t('picture')}>
        <PagePicture {paper} {page} />
      </div>
    {/if}
    {#if place && browsing}
      <div class="rejoin"><Button small onclick={rejoin}>{t('rejoin')}</Button></div>
    {/if}
  </div>
  {#if pictured && ready && !passive && !onlead && paper.pages > 1}
    <Steps {page} pages={paper.pages} onstep={step} />
  {/if}
  {@render foot?.(blocks)}
</div>

<style>
  .reader {
    container-type: inline-size;
    display: flex;
    flex: 1 1 0;
    flex-direction: column;
    width: 100%;
    min-width: 0;
    height: 100%;
    min-height: 0;
    overflow-y: auto;
    border-radius: inherit;
    background: var(--surface);
    color: var(--ink);
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    padding: 2px 6px 2px 12px;
    border-bottom: 1px solid var(--line);
  }
  .lead {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    margin-right: auto;
  }
  .notice {
    padding: 6px 16px;
    background: var(--warn-tint);
    color: var(--warn);
    font-size: 1rem;
  }
  .panes {
    position: relative;
    display: flex;
    flex: 1 0 7rem;
    min-height: 0;
  }
  .area {
    position: relative;
    flex: 1;
    min-width: 0;
    overflow: auto;
    overscroll-behavior: contain;
    padding: 8px 20px 24px;
  }
  .area:focus-visible {
    outline-offset: -3px;
  }
  .pictured {
    padding: 12px;
    background: var(--sunken);
  }
  .text {
    max-width: 40em;
    margin: 0 auto;
    font-size: var(--size, max(1.5rem, 3cqw));
    overflow-wrap: anywhere;
  }
  .beside :global([data-doubt='scanned']) {
    display: none;
  }
  .leads :global([data-block]) {
    cursor: pointer;
  }
  .rejoin {
    position: absolute;
    inset: auto 8px 8px;
    width: fit-content;
    margin: 0 auto;
    border-radius: var(--r-control);
    box-shadow: var(--shadow-float);
  }
  @container (min-width: 44rem) {
    .area:not(.pictured) {
      padding-inline: 40px;
    }
    .text {
      font-size: calc(var(--size, max(1.5rem, 2.6cqw)) * 1.15);
    }
  }
  /* Beside faces the row must not wrap: its icons keep their names for screen readers. */
  @container (max-width: 30rem) {
    .shared .word {
      position: absolute;
      overflow: hidden;
      width: 1px;
      height: 1px;
      clip-path: inset(50%);
      white-space: nowrap;
    }
  }
</style>
