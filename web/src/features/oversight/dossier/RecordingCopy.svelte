<!-- How much of a recording is stored at the upper committee, and whose tracks are unavailable. -->
<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import type { HandedRecording, Recording } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { bytes } from '$lib/i18n/written';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { handover } from '$texts/vi/handover';

  interface Props {
    base: DossierUrl;
    /** As the player has it, once it is open. */
    recording: (Recording & Partial<HandedRecording>) | null;
  }
  let { base, recording }: Props = $props();
  const t = texts(handover);
  const AGAIN_MS = 15_000;
  const status = resource(() => {
    void recording; // what was played is kept
    return get(`${base}/copy`);
  });
  const copy = $derived(status.value);
  status.poll(() => !!copy?.coming && AGAIN_MS);
  const action = new Action();
  const elsewhere = $derived(recording?.elsewhere ?? []);

  const ask = () =>
    action.run(async () => {
      status.value = await post(`${base}/copy`);
    });
</script>

{#if copy}
  <section aria-label={t('title')}>
    <h2>{t('title')}</h2>
    {#if elsewhere.length}<p class="warn">{t('elsewhere', { names: elsewhere.join(', ') })}</p>{/if}
    {#if copy.files && copy.files_here === copy.files}
      <p>{t('whole', { size: bytes(copy.bytes) })}</p>
    {:else if copy.destroyed}
      <p>{t(copy.files_here ? 'destroyed.rest' : 'destroyed', { here: bytes(copy.bytes_here) })}</p>
    {:else}
      <p>
        {#if copy.files_here}
          {t('here', { here: bytes(copy.bytes_here), size: bytes(copy.bytes) })}
        {/if}
        {#if copy.coming}
          {t('coming', { n: copy.coming })}
        {:else}
          {t(copy.files_here ? 'rest' : 'none')}
        {/if}
        {#if copy.last_at}
          {t('last', { time: clock(copy.last_at), day: day(copy.last_at) })}
        {/if}
      </p>
      {#if !copy.coming}
        <Button small busy={action.busy} onclick={ask}>{t('ask')}</Button>
      {/if}
    {/if}
    <Button small kind="quiet" href="{base}/export" download="">
      {#snippet icon()}<Download size={20} />{/snippet}
      {t('export')}
    </Button>
    <ErrorText text={action.error || status.error} />
  </section>
{:else if status.error}
  <section aria-label={t('title')}>
    <h2>{t('title')}</h2>
    <ErrorText text={status.error} />
  </section>
{/if}

<style>
  .warn {
    color: var(--warn);
    font-weight: 600;
  }
</style>
