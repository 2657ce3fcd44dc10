<!-- Above every screen of a demo: the tour strip, or a badge that says that nothing here is real. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { router } from '$lib/browser/router.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { later } from '$texts/vi/ui-later';
  import { START_PAGE, tour } from './current-tour';

  const t = texts(later);
  /** An officer who plays a scripted session gets its subtitles without a tour too. */
  const dossierId = $derived(/^\/ho-so\/([^/]+)$/.exec(router.path)?.[1]);
  const sessionId = $derived(dossierId ?? tour.value?.session_id);
</script>

{#if !router.path.startsWith(START_PAGE)}
  {#if tour.value}
    <Lazy
      of={() => import('./TourStrip.svelte')}
      given={{ tour: tour.value, onend: () => tour.forget() }}
    />
  {:else}
    <aside aria-label="Demo"><p><a href={START_PAGE}>DEMO</a> {t('demo')}</p></aside>
  {/if}
  {#if sessionId}
    <Lazy of={() => import('./Translation.svelte')} given={{ sessionId, live: !dossierId }} />
  {/if}
{/if}

<style>
  aside {
    padding: 3px var(--side);
    background: var(--ink);
    color: var(--paper);
    font-size: 0.9375rem;
    line-height: 1.35;
  }
  a {
    color: inherit;
    font-weight: 600;
  }
</style>
