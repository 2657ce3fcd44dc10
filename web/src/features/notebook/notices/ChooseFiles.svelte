<!-- The files of a notice that is being written. Each is uploaded when it is chosen. -->
<script lang="ts">
  import { ApiError } from '$lib/api/client';
  import type { Preview } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { notices } from '$texts/vi/notices';
  import {
    ACCEPTED,
    storeUnchanged,
    uploadForm,
    validateFiles,
  } from '$features/documents/papers/attachment-files';
  import type { Enclosed, Enclosing } from './enclosing';

  interface Props {
    enclosing: Enclosing;
    /** The form's, so that the notice cannot be sent during an upload. */
    action: Action;
    files: Enclosed[];
    /** The name of the file that was chosen and is not among `files`. */
    unstored: string;
    onpreview: (preview: Preview) => void;
  }
  let {
    enclosing,
    action,
    files = $bindable(),
    unstored = $bindable(),
    onpreview,
  }: Props = $props();
  const t = texts(notices);
  let input = $state<HTMLInputElement>();
  let progress = $state<number | null>(null);
  const onprogress = (part: number) => (progress = part);

  async function add(picked: File[], name: string) {
    const { megabytes } = enclosing;
    if (picked.reduce((sum, file) => sum + file.size, 0) > megabytes * 2 ** 20)
      throw new ApiError('too_large', t('file.large', { megabytes }));
    if (validateFiles(picked)) throw new ApiError('papers_mixed', t('file.mixed'));
    progress = 0;
    unstored = name;
    const isStored = await storeUnchanged(picked, async (form) => {
      const id = await enclosing.store(form, onprogress);
      files = [...files, { id, name }];
      unstored = '';
    });
    if (!isStored) onpreview(await enclosing.preview(uploadForm(picked), onprogress));
  }

  async function chosen(from: HTMLInputElement) {
    const picked = Array.from(from.files ?? []);
    const [first] = picked;
    if (first) await action.run(() => add(picked, first.name));
    from.value = '';
    progress = null;
  }
</script>

{#each files as { id, name } (id)}
  <div>
    <b>{name}</b>
    <Button small kind="quiet" onclick={() => (files = files.filter((one) => one.id !== id))}>
      {t('file.remove')}
    </Button>
  </div>
{/each}
<input
  type="file"
  hidden
  multiple
  accept={ACCEPTED}
  bind:this={input}
  onchange={(event) => chosen(event.currentTarget)}
/>
{#if files.length < enclosing.most}
  <div>
    <Button small busy={progress !== null} onclick={() => action.busy || input?.click()}>
      {t('file.add')}
    </Button>
    <span class="meta" role="status">
      {#if progress === null}{t('file.hint')}
      {:else if progress < 1}{t('file.uploading', { percent: Math.round(progress * 100) })}
      {:else}{t('file.preparing')}{/if}
    </span>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
  b {
    flex: 1 1 8rem;
    overflow-wrap: anywhere;
  }
</style>
