<!-- An attachment as a member reads it alone: it keeps the read mark, and can be read aloud. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { post } from '$lib/api/client';
  import { t } from '$texts/vi/reader';
  import { paperUrl, sessionPaper, type ListedPaper } from './paper';
  import ReadAloud from './ReadAloud.svelte';
  import Reader from './Reader.svelte';

  interface Props {
    session: string;
    /** Another one needs another reader: key it. */
    document: ListedPaper;
    /** The page of a search hit. */
    hit?: number;
    under?: number;
    onread?: (page: number) => void;
    lead?: Snippet;
  }
  let { session, document, hit = 0, under, onread, lead }: Props = $props();
  const url = $derived(paperUrl(session, document.id));
  // svelte-ignore state_referenced_locally
  const paper = sessionPaper(url, document);
  // svelte-ignore state_referenced_locally
  let reached = document.my_last_page;
  // svelte-ignore state_referenced_locally
  const start = Math.min(hit, paper.pages) || (reached < paper.pages ? Math.max(1, reached) : 1);
  const firstUnread = reached + 1;
  /** The pages before a hit were not read, so the paper only counts as opened. */
  let skipped = start > firstUnread;
  let current = $state<number | null>(null);

  async function reach(seen: number) {
    skipped &&= seen > firstUnread;
    const page = skipped ? 1 : seen;
    if (page <= reached) return;
    reached = page;
    onread?.(page);
    // The mark can wait for a better connection: it is sent again with the next page.
    await post(`${url}/read`, { page }).catch(() => {});
  }
</script>

<Reader
  {paper}
  {start}
  {under}
  {lead}
  heard={current}
  onreach={reach}
  onpress={(block) => current !== null && (current = block)}
>
  {#snippet end()}
    <p><a href="{url}/file" download={paper.name}>{t('download')}</a></p>
  {/snippet}
  {#snippet foot(blocks)}<div class="foot"><ReadAloud {url} {blocks} bind:current /></div>{/snippet}
</Reader>

<style>
  p {
    margin-top: 8px;
    text-align: center;
  }
  .foot {
    width: min(100%, 28rem);
    margin: 0 auto;
    padding: 0 16px;
  }
  .foot > :global(button) {
    margin: 8px 0 calc(8px + var(--safe-bottom));
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 48px;
    font-weight: 600;
  }
</style>
