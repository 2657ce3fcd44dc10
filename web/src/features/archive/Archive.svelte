<!-- The archive dialog of a session: downloads, retention periods and filings. -->
<script lang="ts">
  import ArchiveIcon from '@lucide/svelte/icons/archive';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import type { Archived } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { archive } from '$texts/vi/archive';
  import RetentionStatus from '$features/recordings/retention/RetentionStatus.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { startDownload } from '$lib/api/files';

  interface Props {
    base: SessionUrl | DossierUrl;
    /** The cell has the documents in Word too, and carries them elsewhere. */
    cell?: boolean;
    /** An officer has opened the recording, and so said what for. */
    recording: boolean;
  }
  let { base, cell = false, recording }: Props = $props();
  const t = texts(archive);
  const PLACES = ['handbook', 'office', 'archive', 'other'] as const;
  const options = PLACES.map((value) => ({ value, label: t(`place.${value}`) }));
  const action = new Action({ stepUp: true });
  let kept = $state.raw<Archived | null>(null);
  let place = $state<(typeof PLACES)[number] | ''>('handbook');
  let reference = $state('');

  const open = () => action.run(async () => (kept = await get(`${base}/archive`)));
  const whole = () =>
    action.run(async () => {
      await get(`${base}/archive?recording=1`);
      startDownload(`${base}/dossier?recording=1`);
    });
  const note = () =>
    action.run(async () => {
      if (!place) return;
      kept = await post(`${base}/filings`, { place, reference });
      reference = '';
    });
  const over = (until: string | null) => until && Date.parse(`${until}T23:59+07:00`) < Date.now();
</script>

<Button small kind="quiet" onclick={open}>
  {#snippet icon()}<ArchiveIcon size={20} />{/snippet}
  {t('title')}
</Button>
{#if kept}
  <Dialog title={t('title')} onclose={() => (kept = null)}>
    <section>
      <h3>{t('dossier')}</h3>
      <p>{t('dossier.help')}</p>
      <div class="buttons">
        <Button small href="{base}/dossier" download="">{t('dossier.take')}</Button>
        {#if recording}<Button small onclick={whole}>{t('dossier.whole')}</Button>{/if}
        <Button small onclick={() => window.open('/api/verifier')}>{t('dossier.verify')}</Button>
      </div>
      {#if kept.checked_at}
        <p>{t(kept.faults.length ? 'damaged' : 'sound', { day: day(kept.checked_at) })}</p>
      {/if}
    </section>
    <section>
      <h3>{t('kept')}</h3>
      {#each kept.retention as one (one.kind)}
        {const disposal = $derived(kept.disposals.find(({ kind }) => kind === one.kind))}
        <p>
          {one.label}: <b>{one.words}</b>
          <span class="meta">{one.uncertain ? t('kept.uncertain') : `(${one.source})`}</span>
          {#if !disposal && over(one.until)}{t('kept.over')}{/if}
        </p>
        {#if disposal}<div class="disposal">
            <RetentionStatus kept={disposal} url="{base}/disposal" onchanged={open} />
          </div>{/if}
      {/each}
    </section>
    <section>
      <h3>{t('filing')}</h3>
      {#if cell}<p>{t('filing.help')}</p>{/if}
      <div class="buttons">
        {#if cell}<Button small href="{base}/package" download="">
            {t('filing.package')}
          </Button>{/if}
        <Button small href={kept.transfer_list} download="">{t('filing.list')}</Button>
      </div>
      {#each kept.filings as one, i (i)}
        <p>
          <b>{t(`place.${one.place}`)}</b>: {one.reference}
          <span class="meta">{one.by}, {day(one.at)}</span>
        </p>
      {:else}
        <p class="meta">{t('filing.none')}</p>
      {/each}
      <Select label={t('filing.place')} {options} bind:value={place} />
      <Field label={t('filing.reference')} maxlength={300} bind:value={reference} />
      <ErrorText text={action.error} />
      <div class="buttons"><Button small onclick={note}>{t('filing.note')}</Button></div>
    </section>
    {#snippet foot(close)}<Button onclick={close}>{t('close')}</Button>{/snippet}
  </Dialog>
{:else}
  <ErrorText text={action.error} />
{/if}
<StepUp {action} />

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    margin-bottom: 12px;
    overflow-wrap: anywhere;
  }
  .disposal {
    padding: 0 0 8px 16px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
