<!-- What a draft resolution starts from: a Word file, pasted text, an earlier text or a template. -->
<script lang="ts">
  import ClipboardPaste from '@lucide/svelte/icons/clipboard-paste';
  import FileUp from '@lucide/svelte/icons/file-up';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { upload } from '$lib/api/files';
  import type { components } from '$lib/api/schema';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { t } from '$texts/vi/draft-before';
  import { newId } from '$features/session/draft/editing';
  import { edited } from './drafts';
  import type { Start } from './imported';

  let { session, onstart }: { session: string; onstart: (start: Start) => void } = $props();
  const earlier = resource(() => get(`/api/sessions/${session}/draft-sources`));
  const reading = new Action();
  let picker = $state<HTMLInputElement>();
  let pasting = $state(false);
  let pasted = $state('');

  function take(imported: components['schemas']['ImportedDraft']) {
    const { text, letterhead, task_headings, closing, ...checks } = imported;
    const leftOut = [...letterhead, ...task_headings, ...closing];
    onstart({ ...checks, text: edited(text), leftOut });
  }

  function read(input: HTMLInputElement) {
    const [file] = input.files ?? [];
    if (!file) return;
    const form = new FormData();
    form.append('file', file);
    void reading
      .run(async () => take(await upload(`/api/sessions/${session}/draft-import/file`, form)))
      .then(() => (input.value = ''));
  }

  const paste = async () =>
    take(await post(`/api/sessions/${session}/draft-import/text`, { text: pasted }));
  const blank = () =>
    onstart({ text: { title: '', parts: [{ id: newId(), kind: 'point', text: '' }], tasks: [] } });

  keepUnsent(
    'pasted-draft',
    () => pasted,
    (kept) => (pasted = kept),
  );
</script>

<input
  bind:this={picker}
  hidden
  type="file"
  accept=".docx,.doc,.odt,.rtf"
  onchange={(event) => read(event.currentTarget)}
/>
<div class="ways">
  <Button busy={reading.busy} onclick={() => picker?.click()}>
    {#snippet icon()}<FileUp size={22} />{/snippet}
    {t(reading.busy ? 'start.reading' : 'start.file')}
  </Button>
  <ErrorText text={reading.error} />
  <Button onclick={() => (pasting = true)}>
    {#snippet icon()}<ClipboardPaste size={22} />{/snippet}
    {t('start.paste')}
  </Button>
  {#each earlier.value?.sources ?? [] as { id, kind, held_at, text, notes } (id)}
    {const continues = $derived(kind === 'unfinished' ? id : undefined)}
    <Button kind="quiet" onclick={() => onstart({ text: edited(text), notes, continues })}>
      {t(`start.${kind}`, { day: held_at ? day(held_at) : '' })}
    </Button>
  {/each}
  <ErrorText text={earlier.error} />
  <Button kind="quiet" onclick={blank}>{t('start.blank')}</Button>
</div>
{#if pasting}
  <FormDialog
    wide
    title={t('start.paste')}
    act={t('start.take')}
    cancel={t('cancel')}
    onact={paste}
    onclose={() => (pasting = false)}
  >
    <Field label={t('start.pasteLabel')} rows={10} bind:value={pasted} />
  </FormDialog>
{/if}

<style>
  .ways {
    display: flex;
    flex-direction: column;
    gap: 12px;
    max-width: 480px;
  }
</style>
