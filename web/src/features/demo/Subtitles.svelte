<!-- The script's line that sounds now, in a band of fixed height below the faces or the playback. -->
<script lang="ts">
  import type { DemoLine } from '$lib/api/types';
  import { openPlayers } from '$features/recordings/playback/open-players';
  import { everyRefresh, findVisible, liveSession } from './screen.svelte';
  import { language, t } from './tour';

  /** The stage, a guest's stage and the playback. The styles keep the band free under each. */
  const HOSTS = '.stage .space, .room > .work > [data-in-use], section.player > .pictures';
  /** A line stays this long after its sound, unless the next one begins. */
  const LINGER_MS = 1200;

  let { sessionId, lines }: { sessionId: string; lines: DemoLine[] } = $props();
  let host = $state.raw<HTMLElement>();
  let now = $state(0);

  const line = $derived.by(() => {
    const last = lines.filter(({ starts_at }) => Date.parse(starts_at) <= now).at(-1);
    return last && now < Date.parse(last.ends_at) + LINGER_MS ? last : undefined;
  });

  /** The time of what is heard: the playback's position, or the clock. A guest has no server's. */
  function heardTime(): number {
    const [player] = openPlayers;
    if (player) return player.when(player.at).getTime();
    return liveSession(sessionId)?.now() ?? Date.now();
  }

  everyRefresh(() => {
    host = findVisible(HOSTS);
    now = heardTime();
  });

  $effect(() => {
    document.documentElement.classList.add('subtitled');
    document.documentElement.classList.toggle('translated', language === 'en');
    return () => document.documentElement.classList.remove('subtitled', 'translated');
  });

  function moveToHost(band: HTMLElement) {
    host?.append(band);
    return () => band.remove();
  }
</script>

<div hidden>
  <div class="band" data-subtitles role="group" aria-label={t('subtitles')} {@attach moveToHost}>
    {#if line}
      <p class="speaker"><span>{line.speaker}</span> <small>{t('subtitles')}</small></p>
      <p class="spoken" lang="vi">{line.vi}</p>
      {#if language === 'en'}<p class="translation" lang="en">{line.en}</p>{/if}
    {/if}
  </div>
</div>

<style>
  :global(.subtitled) {
    --subtitle-height: 4rem;
  }
  :global(.subtitled.translated) {
    --subtitle-height: 5rem;
  }
  :global(.subtitled .stage .space),
  :global(.subtitled .room > .work > [data-in-use]),
  :global(.subtitled section.player > .pictures) {
    position: relative;
    margin-bottom: var(--subtitle-height);
  }
  .band {
    position: absolute;
    inset: 100% 0 auto;
    height: var(--subtitle-height);
    display: flex;
    flex-direction: column;
    justify-content: center;
    padding: 0 8px;
    overflow: hidden;
    background: var(--stage);
    color: var(--on-stage);
    font-size: 1.0625rem;
    line-height: 1.25;
    text-align: center;
  }
  .speaker {
    color: var(--on-stage-2);
    font-size: 0.875rem;
  }
  small {
    margin-left: 6px;
    color: var(--gold);
    font-size: inherit;
  }
  p:last-child {
    font-weight: 600;
  }
  /* The translation needs the room, so the original gets one line. */
  .spoken:not(:last-child) {
    overflow: hidden;
    font-size: 0.9375rem;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  p {
    flex: none;
  }
  @media (max-width: 599px) {
    :global(.subtitled) {
      --subtitle-height: 4.75rem;
    }
    :global(.subtitled.translated) {
      --subtitle-height: 6rem;
    }
    .band {
      font-size: 0.9375rem;
    }
  }
</style>
