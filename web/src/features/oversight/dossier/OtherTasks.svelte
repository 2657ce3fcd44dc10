<!-- What an officer rarely needs of a dossier: receipt, exports, retention and the access log. -->
<script lang="ts">
  import type { DossierUrl } from '$lib/api/routes';
  import type { Dossier } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { desk } from '$texts/vi/desk';
  import { frame } from '$texts/vi/frame';
  import AccessLog from '$features/accounts/access/AccessLog.svelte';
  import Archive from '$features/archive/Archive.svelte';
  import Films from '$features/recordings/playback/Films.svelte';
  import type { Viewing } from '$features/recordings/playback/viewing.svelte';
  import Retention from '$features/recordings/retention/Retention.svelte';
  import { hourOrDay } from '../portal/board';
  import RecordingCopy from './RecordingCopy.svelte';

  interface Props {
    base: DossierUrl;
    dossier: Dossier;
    viewing: Viewing;
    unrecorded: boolean;
  }
  let { base, dossier, viewing, unrecorded }: Props = $props();
  const t = texts(desk);
  const time = $derived(hourOrDay(dossier.received_at, new Date()));
</script>

<div class="receipt">
  <p>{t('dossier.received', { time, number: dossier.receipt_number })}</p>
  <Button small kind="quiet" href="/huong-dan/can-bo#xet-mot-ho-so">{texts(frame)('guide')}</Button>
</div>
{#if !unrecorded}
  <RecordingCopy {base} recording={viewing.player?.recording ?? null} />
  {#if viewing.player}
    <Films {base} onplay={() => viewing.pause()} />
  {:else}
    <div>
      <Button small busy={viewing.opening.busy} onclick={() => viewing.open()}>
        {t('dossier.open_to_export')}
      </Button>
      <ErrorText text={viewing.opening.error} />
    </div>
  {/if}
{/if}
<div><Archive {base} recording={!!viewing.player} /></div>
{#key dossier.state}<Retention {base} />{/key}
{#if dossier.access}<AccessLog title={t('access.title')} record={dossier.access} />{/if}

<style>
  div {
    padding: 8px 20px;
  }
  .receipt {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
  }
</style>
