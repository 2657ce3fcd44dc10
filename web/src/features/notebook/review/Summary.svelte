<!-- The year's summary: to read, edit, download, and attach to the review session. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { del, errorCode, get } from '$lib/api/client';
  import { getFile, upload } from '$lib/api/files';
  import { resource } from '$lib/state/resource.svelte';
  import { go, router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import SpacedCard from '$lib/ui/SpacedCard.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { forRecord, t } from '$texts/vi/review';
  import type { ReviewUrl, YearReview } from './review';
  import SummaryDialog from './SummaryDialog.svelte';

  let { url, review }: { url: ReviewUrl; review: YearReview } = $props();
  const summary = resource(() => get(`${url}/summary`));
  const action = new Action();
  let editing = $state(false);
  let late = $state(false);
  let lateReason = $state('');

  /** The summary that was attached before gives way to this one. */
  async function attach(id: string) {
    const from = router.path;
    const [file, session] = await Promise.all([
      getFile(`${url}/files/pdf`),
      get(`/api/sessions/${id}`),
    ]);
    const name = forRecord('summary.name', { year: review.year });
    const earlier = session.documents.find((one) => one.name === name);
    const form = new FormData();
    form.set('file', file, `${name}.pdf`);
    form.set('item_id', session.items.find((one) => one.kind === 'report')?.id ?? '');
    form.set('late_reason', lateReason);
    if (earlier && session.stage === 'draft') {
      await del(`/api/sessions/${id}/documents/${earlier.id}`);
    } else if (earlier) {
      form.set('replaces', earlier.id);
      form.set('reason', forRecord('summary.updated'));
    }
    try {
      await upload(`/api/sessions/${id}/documents`, form);
    } catch (error) {
      late ||= errorCode(error) === 'late_reason_needed';
      throw error;
    }
    if (router.path === from) go(`/phien/${id}`);
  }
</script>

<SpacedCard>
  <h2>{t('summary')}</h2>
  <p class="second">{t('summary.help')}</p>
  <Loaded of={summary}>
    {#snippet children(value)}
      <div class="acts">
        <Button small onclick={() => (editing = true)}>{t('summary.edit')}</Button>
        <Button small href="{url}/files/docx">{t('summary.word')}</Button>
        {#if review.session && !review.session.closed}
          {const { id } = $derived(review.session)}
          <Button small busy={action.busy} onclick={() => action.run(() => attach(id))}>
            {t('summary.attach')}
          </Button>
        {/if}
      </div>
      <ErrorText text={action.error} />
      {#if late}<Field label={t('summary.late')} maxlength={500} bind:value={lateReason} />{/if}
      {#each value.sections as { key, heading, text, drafted } (key)}
        <section>
          <h3>{heading}</h3>
          {#if text}<p class="text">{text}</p>{:else}<p class="meta">{t('summary.empty')}</p>{/if}
          {#if drafted && text !== drafted}<p class="meta">{t('summary.changed')}</p>{/if}
        </section>
      {/each}
      {#if editing}
        <SummaryDialog
          {url}
          from={value}
          onsaved={(saved) => (summary.value = saved)}
          onclose={() => (editing = false)}
        />
      {/if}
    {/snippet}
  </Loaded>
</SpacedCard>

<style>
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  section {
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  .text {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
