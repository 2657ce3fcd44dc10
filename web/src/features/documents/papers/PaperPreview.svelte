<!-- An upload as its readers will see it. Closing it destroys the preview. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { del, get } from '$lib/api/client';
  import type { Preview } from '$lib/api/types';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/preview';
  import type { Paper } from './paper';
  import Reader from './Reader.svelte';

  interface Props {
    preview: Preview;
    /** False for a PDF that is published unchanged. */
    converted?: boolean;
    /** The label of the button that publishes it. */
    act: string;
    /** Rejects with why it was not published. */
    onconfirm: () => Promise<unknown>;
    onclose: () => void;
  }
  let { preview: given, converted = true, act, onconfirm, onclose }: Props = $props();
  const preview = untrack(() => given);
  const url = `/api/previews/${preview.id}` as const;
  const paper: Paper = {
    name: preview.name,
    pages: preview.pages,
    text: () => get(`${url}/text`),
    picture: async (page) => `${url}/pages/${page}`,
  };
  const omitted = [...preview.omitted, 'author' as const].map((what) => t(`omitted.${what}`));
  const losesSignature = preview.omitted.includes('signatures');
  const action = new Action();
  const close = () => action.busy || onclose();
  let reader = $state<ReturnType<typeof Reader>>();
  /** The doubt that was shown last, from 1. */
  let shown = $state(0);

  function showNext() {
    shown = (shown % preview.doubts) + 1;
    void reader?.showDoubt(shown - 1);
  }

  // If this request is lost, the server destroys the preview within the hour.
  onDestroy(() => action.busy || del(url).catch(() => {}));
</script>

<Dialog wide tall title={t('title', { name: preview.name })} onclose={close}>
  {#if preview.text_only}
    <Banner title={t('textOnly')}>
      {t('textOnly.more')}
      {#if preview.omitted.length}{t('omitted', { list: omitted.join('; ') })}{/if}
    </Banner>
  {:else}
    <p class="meta">
      {t('private')}
      {#if converted}{t('omitted', { list: omitted.join('; ') })}{/if}
    </p>
  {/if}
  {#if losesSignature}<Banner title={t('unsigned')}>{t('unsigned.more')}</Banner>{/if}
  {#if preview.doubts}
    <p class="doubts">
      <b>{t('doubts', { count: preview.doubts })}</b>
      <Button small onclick={showNext}>
        {t('doubts.show', { n: (shown % preview.doubts) + 1 })}
      </Button>
    </p>
  {/if}
  <div class="paper"><div><Reader bind:this={reader} {paper} under={2} /></div></div>
  <ErrorText text={action.error} />
  {#snippet foot()}
    <div class="acts">
      <Button onclick={close}>{t('discard')}</Button>
      <Button kind="primary" busy={action.busy} onclick={() => action.run(onconfirm)}>{act}</Button>
    </div>
  {/snippet}
</Dialog>

<style>
  .doubts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    color: var(--warn);
  }
  .paper {
    position: relative;
    flex: 1 0 15rem;
    border: 1px solid var(--line);
    border-radius: var(--r-small);
    overflow: hidden;
  }
  .paper > div {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  @media (max-width: 599px) {
    .paper {
      margin-inline: calc(-1 * var(--side));
      border-inline: 0;
      border-radius: 0;
    }
    .acts > :global(*) {
      flex: 1 1 auto;
      width: auto;
    }
  }
</style>
