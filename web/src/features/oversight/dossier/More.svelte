<!-- What an officer rarely needs of a dossier: receipt, data files, exports, retention and the access log. -->
<script lang="ts">
  import type { DossierUrl } from '$lib/api/routes';
  import type { Dossier } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { archive } from '$texts/vi/archive';
  import { desk } from '$texts/vi/desk';
  import { film } from '$texts/vi/film';
  import { frame } from '$texts/vi/frame';
  import AccessLog from '$features/accounts/access/AccessLog.svelte';
  import Archive from '$features/archive/Archive.svelte';
  import Films from '$features/recordings/playback/Films.svelte';
  import type { Viewing } from '$features/recordings/playback/viewing.svelte';
  import Retention from '$features/recordings/retention/Retention.svelte';
  import { hourOrDay } from '../portal/board';
  import { groupDocuments, isData } from './documents';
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
  const dataFiles = $derived(
    groupDocuments(dossier.documents)
      .filter(isData)
      .flatMap(({ files }) => files),
  );
</script>

<div class="tasks">
  <section>
    <h2>{t('dossier.receipt')}</h2>
    <p>{t('dossier.received', { time, number: dossier.receipt_number })}</p>
    <Button small kind="quiet" href="/huong-dan/can-bo#xet-mot-ho-so">
      {texts(frame)('guide')}
    </Button>
  </section>
  <section>
    <h2>{t('dossier.data')}</h2>
    {#each dataFiles as file (file.url)}
      <Button small kind="quiet" href={file.url} target="_blank">
        {lookUp(desk, `after.kind.${file.kind}`) ?? file.name}
      </Button>
    {/each}
  </section>
  {#if !unrecorded}
    <RecordingCopy {base} recording={viewing.player?.recording ?? null} />
    {#if viewing.player}
      <Films {base} onplay={() => viewing.pause()} />
    {:else}
      <section>
        <h2>{texts(film)('title')}</h2>
        <Button small kind="quiet" busy={viewing.opening.busy} onclick={() => viewing.open()}>
          {t('dossier.open_to_export')}
        </Button>
        <ErrorText text={viewing.opening.error} />
      </section>
    {/if}
  {/if}
  <section>
    <h2>{texts(archive)('dossier')}</h2>
    <Archive {base} recording={!!viewing.player} />
  </section>
  {#key dossier.state}<Retention {base} />{/key}
  {#if dossier.access}<AccessLog title={t('access.title')} record={dossier.access} />{/if}
</div>

<style>
  .tasks {
    container-type: inline-size;
  }
  /* One row for each subject: its heading, then its text and buttons. */
  .tasks > :global(section) {
    padding: 16px 20px;
    border-bottom: 1px solid var(--line);
  }
  .tasks > :global(section > h2) {
    margin-bottom: 6px;
    font-size: 1.125rem;
  }
  .tasks > :global(section > p) {
    margin: 0 0 8px;
  }
  .tasks > :global(section > .button) {
    margin: 0 8px 4px 0;
    vertical-align: top;
  }
  @container (min-width: 50rem) {
    .tasks > :global(section) {
      display: flow-root;
      padding-left: 19rem;
    }
    .tasks > :global(section > h2) {
      float: left;
      width: 16rem;
      margin-left: calc(20px - 19rem);
    }
  }
</style>
