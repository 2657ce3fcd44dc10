<!-- Export of a recording as one audio or video file: request, progress, playback and download. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { del, get, post } from '$lib/api/client';
  import { checkFile, startDownload } from '$lib/api/files';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import { bytes } from '$lib/i18n/written';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { film as words } from '$texts/vi/film';
  import StepUp from '$features/accounts/identity/StepUp.svelte';

  let { base, onplay }: { base: SessionUrl | DossierUrl; onplay: () => void } = $props();
  const t = texts(words);
  const AGAIN_MS = 2000;
  const action = new Action({ stepUp: true });
  const listed = resource(() => get(`${base}/films`));
  const films = $derived(listed.value?.films ?? []);
  listed.poll(() => films.some((film) => film.state === 'making') && AGAIN_MS);
  let playing = $state('');

  type FilmUrl = `${typeof base}/films/${string}`;
  const ask = (url: FilmUrl) => action.run(async () => (listed.value = await post(url)));
  const stop = (url: FilmUrl) => action.run(async () => (listed.value = await del(url)));
  /** A player or a download would not say why it is refused. */
  const use = (url: string, then: () => void) =>
    action.run(() => checkFile(url).then(then).finally(listed.reload));
</script>

<section id="films" aria-label={t('title')} tabindex="-1">
  <h2>{t('title')}</h2>
  <p>{t('help')}</p>
  {#each films as film (film.kind)}
    {const kind = $derived(film.kind === 'audio' ? 'audio' : 'video')}
    {const url = $derived(`${base}/films/${kind}` as const)}
    {const percent = $derived(film.percent)}
    <div role="group" aria-label={t(`name.${kind}`)}>
      <h3>{t(`name.${kind}`)}</h3>
      {#if film.state === 'making'}
        <progress max="100" value={percent} aria-label={t(`make.${kind}`)}></progress>
        <p>{t('making', { percent })}</p>
        <Button small onclick={() => stop(url)}>{t('stop')}</Button>
      {:else if film.state === 'stopped'}
        <p class={{ warn: film.why }} role="status">{film.why || t('stopped', { percent })}</p>
        <Button small onclick={() => ask(url)}>{t('resume')}</Button>
      {:else if film.state === 'done'}
        {#if film.left_out}<p class="warn">{t('left_out', { n: film.left_out })}</p>{/if}
        {#if film.faulty_decoder}<p class="warn">{t('faulty_decoder')}</p>{/if}
        {#if playing === 'video' && kind === 'video'}
          <!-- svelte-ignore a11y_media_has_caption, a11y_autoplay (it appears on a press of Play) -->
          <video src={url} controls autoplay playsinline {onplay}></video>
        {:else if playing === kind}
          <!-- svelte-ignore a11y_autoplay -->
          <audio src={url} controls autoplay {onplay}></audio>
        {/if}
        <div class="buttons">
          {#if playing !== kind}
            <Button small onclick={() => use(url, () => (playing = kind))}>
              {t(`play.${kind}`)}
            </Button>
          {/if}
          <Button small onclick={() => use(url, () => startDownload(url))}>
            {t('download', { size: bytes(film.bytes) })}
          </Button>
          {#if film.left_out || film.faulty_decoder}<Button small onclick={() => ask(url)}>
              {t('again')}
            </Button>{/if}
          <Button small kind="quiet" href="{url}/parentage" download="">{t('parentage')}</Button>
        </div>
        <p class="meta">{t('hash', { hash: film.sha256 })}</p>
      {:else}
        <Button small onclick={() => ask(url)}>{t(`make.${kind}`)}</Button>
      {/if}
    </div>
  {/each}
  <ErrorText text={action.error || listed.error} />
</section>
<StepUp {action} />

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
