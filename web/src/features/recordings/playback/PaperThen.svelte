<!-- The paper that the session was shown at this moment of the recording, at that place. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { isOfficerUrl, type DossierUrl, type SessionUrl } from '$lib/api/routes';
  import { resource } from '$lib/state/resource.svelte';
  import { t } from '$texts/vi/reader';
  import { paperUrl, reportedPaper, sessionPaper } from '$features/documents/papers/paper';
  import Reader from '$features/documents/papers/Reader.svelte';
  import type { Showing } from './matter';

  interface Props {
    base: SessionUrl | DossierUrl;
    session: string;
    showing: Showing;
  }
  let { base, session, showing }: Props = $props();
  const held = resource(() => (isOfficerUrl(base) ? get(`${base}/papers`) : null));
  const sha256 = $derived(showing.sha256);
  const paper = $derived.by(() => {
    if (!isOfficerUrl(base))
      return sessionPaper(paperUrl(session, showing.place.document), showing);
    const here = held.value?.papers.some((one) => one.sha256 === sha256 && one.state === 'here');
    return here ? reportedPaper(base, sha256, showing) : null;
  });
</script>

<div class="then">
  <h2>{t('shownThen', { name: showing.name, page: showing.place.page })}</h2>
  {#if paper}
    {#key sha256}<Reader {paper} place={showing.place} under={2} passive />{/key}
  {:else if held.value || held.error}
    <p>{held.error || t('notHere')}</p>
  {/if}
</div>

<style>
  .then {
    --size: 1.0625rem;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    position: absolute;
    inset: 0;
    border-radius: var(--r-tile);
    background: var(--surface);
    color: var(--ink);
  }
  h2,
  p {
    padding: 6px 12px;
    font-size: 1rem;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  h2 {
    border-bottom: 1px solid var(--line);
  }
</style>
