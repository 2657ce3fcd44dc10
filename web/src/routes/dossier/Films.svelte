<!-- The recording as one file: asked for, followed while it is made, played and taken away. -->
<script lang="ts">
  import { Acting } from '$lib/acting.svelte';
  import { del, get, post, reach } from '$lib/api/client';
  import type { Films } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { bytes } from '$lib/i18n/written';
  import Button from '$lib/ui/Button.svelte';
  import Trouble from '$lib/ui/Trouble.svelte';
  import { film as words } from '$texts/vi/film';
  import { save } from '../archive/save';
  import FactorPrompt from '../member/FactorPrompt.svelte';

  let { base, onplay }: { base: string; onplay: () => void } = $props();
  const t = texts(words);
  const AGAIN_MS = 2000;
  const acting = new Acting();
  let films = $state.raw<Films['films']>([]);
  let playing = $state('');

  const show = (told: Films) => (films = told.films);
  const look = () => void get<Films>(`${base}/films`).then(show, () => {});
  $effect(look);
  const making = $derived(films.some((film) => film.state === 'making'));
  $effect(() => {
    if (!making) return;
    const timer = setInterval(look, AGAIN_MS);
    return () => clearInterval(timer);
  });

  const ask = (url: string) => acting.run(() => post<Films>(url).then(show));
  const stop = (url: string) => acting.run(() => del<Films>(url).then(show));
  /** A player or a download would not say why it is refused. */
  const use = (url: string, then: () => void) =>
    acting.run(() => reach(url).then(then).finally(look));
</script>

<section id="films" aria-label={t('title')} tabindex="-1">
  <h2>{t('title')}</h2>
  <p>{t('help')}</p>
  {#each films as film (film.kind)}
    {@const kind = film.kind === 'audio' ? 'audio' : 'video'}
    {@const url = `${base}/films/${kind}`}
    {@const percent = film.percent}
    <div role="group" aria-label={t(`name.${kind}`)}>
      <h3>{t(`name.${kind}`)}</h3>
      {#if film.state === 'making'}
        <progress max="100" value={percent} aria-label={t(`make.${kind}`)}></progress>
        <p>{t('making', { percent })}</p>
        <Button small onclick={() => stop(url)}>{t('stop')}</Button>
      {:else if film.state === 'stopped'}
        <p class:warn={film.why} role="status">{film.why || t('stopped', { percent })}</p>
        <Button small onclick={() => ask(url)}>{t('resume')}</Button>
      {:else if film.state === 'done'}
        {#if film.left_out}<p class="warn">{t('left_out', { n: film.left_out })}</p>{/if}
        {#if playing === 'video' && kind === 'video'}
          <!-- svelte-ignore a11y_media_has_caption -->
          <video src={url} controls autoplay playsinline {onplay}></video>
        {:else if playing === kind}
          <audio src={url} controls autoplay {onplay}></audio>
        {/if}
        <div class="buttons">
          {#if playing !== kind}
            <Button small onclick={() => use(url, () => (playing = kind))}>
              {t(`play.${kind}`)}
            </Button>
          {/if}
          <Button small onclick={() => use(url, () => save(url))}>
            {t('download', { size: bytes(film.bytes) })}
          </Button>
          {#if film.left_out}<Button small onclick={() => ask(url)}>{t('again')}</Button>{/if}
          <Button small kind="quiet" href="{url}/parentage" download="">{t('parentage')}</Button>
        </div>
        <p class="meta">{t('hash', { hash: film.sha256 })}</p>
      {:else}
        <Button small onclick={() => ask(url)}>{t(`make.${kind}`)}</Button>
      {/if}
    </div>
  {/each}
  <Trouble text={acting.trouble} />
</section>
{#if acting.unproven}
  <FactorPrompt onproven={() => acting.proven()} onclose={() => (acting.unproven = null)} />
{/if}

<style>
  section {
    padding: 16px 20px;
    outline: none;
  }
  h2 {
    font-size: 1.125rem;
  }
  h3 {
    margin: 14px 0 6px;
    font-size: 1rem;
  }
  p {
    margin: 6px 0;
    overflow-wrap: anywhere;
  }
  progress,
  video,
  audio {
    display: block;
    width: min(100%, 640px);
    margin-bottom: 8px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .warn {
    color: var(--warn);
    font-weight: 600;
  }
</style>
