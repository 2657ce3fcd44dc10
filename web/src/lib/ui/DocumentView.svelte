<!-- Shows a document as a page: fetched as HTML, sanitised, set in Tinos. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { getText } from '$lib/api/files';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { textSize } from '$lib/browser/text-size.svelte';
  import { desk } from '$texts/vi/desk';
  import { sanitizeHtml } from './sanitize';

  interface Props {
    url: string;
    label: string;
    large?: boolean;
    /** As running text in the reader's size, without letterhead and footer. */
    reflow?: boolean;
    /** Called when the document is on the screen. */
    onshown?: () => void;
  }
  let { url, label, large = false, reflow = false, onshown }: Props = $props();
  const t = texts(desk);
  const loaded = resource(() => getText(url).then(sanitizeHtml), { clear: true });
  const sheet = $derived(loaded.value);
  /** Only the server's own refusal says more than that the document could not be opened. */
  const trouble = $derived(loaded.outage ? t('paper.failed') : loaded.error);
</script>

<!-- Long paper scrolls with the keyboard. -->
<article
  class={['paper', { large, reflow }]}
  style:font-size={reflow ? textSize.rem : undefined}
  aria-label={label}
  aria-busy={!sheet && !trouble}
>
  {#if trouble}
    <p role="alert">{trouble}</p>
  {:else if sheet}
    {const shown = $derived(sheet)}
    <div
      {@attach (element: HTMLElement) => {
        element.replaceChildren(shown.cloneNode(true));
        untrack(() => onshown?.());
      }}
    ></div>
  {:else}
    <p>{t('paper.loading')}</p>
  {/if}
</article>

<style>
  .paper {
    width: 100%;
    max-width: 640px;
    min-height: 720px;
    margin: 0 auto;
    padding: 40px clamp(20px, 10%, 66px);
    background: var(--page);
    box-shadow: var(--shadow-float);
    color: var(--on-page);
    font-family: Tinos, 'Times New Roman', 'Liberation Serif', serif;
    font-size: 1.125rem;
    line-height: 1.35;
    overflow-wrap: break-word;
    container-type: inline-size;
  }
  .large {
    max-width: 900px;
    font-size: 1.5rem;
  }
  .paper :global(.head),
  .paper :global(.signatures) {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    text-align: center;
  }
  /* Both sides of the head stay on their lines as long as they can be read. */
  .paper :global(.head) {
    font-size: clamp(0.72em, 3.6cqi, 0.88em);
    text-wrap: balance;
  }
  .paper :global(.party) {
    border-bottom: 1px solid;
  }
  .paper :global(h3) {
    margin-top: 1.2em;
    text-align: center;
    font-size: 1.15em;
    font-weight: 700;
  }
  .paper :global(.subject) {
    margin-bottom: 1em;
    text-align: center;
    font-weight: 700;
  }
  .paper :global(h4) {
    margin: 0.8em 0 0.2em;
    font-size: 1em;
    font-weight: 700;
  }
  .paper :global(strong),
  .paper :global(b) {
    font-weight: 700;
  }
  .paper :global(.body p) {
    margin-bottom: 0.4em;
    text-indent: 1.6em;
    text-align: justify;
  }
  .paper :global(table) {
    width: 100%;
    margin: 0.6em 0;
    border-collapse: collapse;
    font-size: 0.9em;
    overflow-wrap: anywhere;
  }
  .paper :global(th),
  .paper :global(td) {
    padding: 4px 6px;
    border: 1px solid;
    text-align: left;
    text-indent: 0;
    vertical-align: top;
  }
  /* A long cell would squeeze a running number, a name or a date beside it. */
  .paper :global(.full th) {
    overflow-wrap: normal;
  }
  .paper :global(.full th:nth-child(2)) {
    min-width: 5em;
  }
  .paper :global(.full th:last-child) {
    min-width: 7em;
  }
  /* Where words would break in their cells, each row becomes a list. */
  @container (max-width: 32em) {
    .paper :global(.wide thead) {
      display: none;
    }
    .paper :global(.wide),
    .paper :global(.wide tbody),
    .paper :global(.wide tr) {
      display: block;
    }
    .paper :global(.wide tr) {
      padding: 4px 6px;
      border: 1px solid;
    }
    .paper :global(.wide tr + tr) {
      border-top: 0;
    }
    .paper :global(.wide td) {
      display: grid;
      grid-template-columns: 8.5em minmax(0, 1fr);
      gap: 0 8px;
      padding: 1px 0;
      border: 0;
    }
    .paper :global(.wide td::before) {
      content: attr(data-head);
    }
  }
  @container (max-width: 13em) {
    .paper :global(.wide td) {
      display: block;
    }
    .paper :global(.wide td::before) {
      content: attr(data-head) ': ';
    }
  }
  .paper :global(.signatures) {
    margin-top: 2em;
  }
  .paper :global(.signatures .name) {
    margin-top: 4em;
    font-weight: 700;
  }
  .paper :global(.foot) {
    margin-top: 2.4em;
    font-size: 0.8em;
    color: var(--on-page);
    overflow-wrap: anywhere;
  }
  .paper :global(.later) {
    margin: 1em 0;
    padding: 0 0.6em 0.3em;
    border: 2px solid;
  }
  .paper :global(.later h4) {
    text-align: center;
  }
  .paper :global(.body .later p) {
    font-style: italic;
    text-align: left;
    text-indent: 0;
  }
  .paper :global(.later strong) {
    font-style: normal;
  }
  .reflow {
    max-width: none;
    min-height: 0;
    padding: 4px clamp(14px, 4%, 36px) 20px;
    border-radius: var(--r-control);
    background: var(--surface);
    box-shadow: none;
    color: var(--ink);
    font-family: inherit;
    line-height: 1.45;
  }
  .reflow :global(:is(.head, .foot, .recipients)) {
    display: none;
  }
  .reflow :global(:is(h3, .subject, .signatures, .body p, .later h4)) {
    text-align: left;
    text-indent: 0;
  }
  .reflow :global(h3) {
    margin-top: 0.6em;
  }
  .reflow :global(.subject) {
    margin-bottom: 0.6em;
  }
  .reflow :global(.signatures .name) {
    margin-top: 0;
  }
  .reflow :global(.signatures) {
    flex-wrap: wrap;
    margin-top: 1em;
  }
  /* On a phone, four columns leave no room for a sentence; in large type, fewer do not either. */
  @container (max-width: 24em) {
    .paper :global(:is(table.full, .reflow table) thead) {
      display: none;
    }
    .paper :global(:is(table.full, .reflow table)),
    .paper :global(:is(table.full, .reflow table) :is(tbody, tr, td)) {
      display: block;
      padding: 0;
      border: 0;
    }
    .paper :global(:is(table.full, .reflow table) tbody tr) {
      padding: 6px 0;
      border-top: 1px solid var(--line-strong);
    }
    .paper :global(:is(table.full, .reflow table) td::before) {
      content: attr(data-head) ': ';
      font-weight: 600;
    }
    .paper :global(:is(table.full, .reflow table) td:empty) {
      display: none;
    }
  }
</style>
