<!-- The form in which a leader edits the year's summary. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get, put } from '$lib/api/client';
  import { Edit } from '$lib/state/edit.svelte';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from '$texts/vi/review';
  import { MAX_PART, type ReviewUrl, type YearSummary } from './review';

  interface Props {
    url: ReviewUrl;
    from: YearSummary;
    onsaved: (summary: YearSummary) => void;
    onclose: () => void;
  }
  let { url, from, onsaved, onclose }: Props = $props();
  const edit = new Edit(
    untrack(() => from),
    {
      formOf: (stored) => Object.fromEntries(stored.sections.map((one) => [one.key, one.text])),
      reload: () => get(`${url}/summary`),
      describe: ({ path }) => from.sections.find((one) => one.key === path[0])?.heading ?? '',
    },
  );

  const save = () =>
    edit
      .save(async (sections, { revision }) => {
        onsaved(await put(`${url}/summary`, { sections, revision }));
      })
      .then(onclose);

  keepUnsentEdit(() => `${url}`, edit);
</script>

<FormDialog
  title={t('summary.edit')}
  act={t('save')}
  cancel={t('cancel')}
  wide
  onact={save}
  unsaved={edit.dirty}
  {onclose}
>
  {#each from.sections as { key, heading, drafted } (key)}
    <Field label={heading} rows={5} maxlength={MAX_PART} bind:value={edit.form[key]} />
    {#if drafted && edit.form[key] !== drafted}
      <Button small onclick={() => (edit.form[key] = drafted)}>{t('summary.restore')}</Button>
    {/if}
  {/each}
  <OthersChanges {edit} />
</FormDialog>
<Unsaved when={() => edit.dirty} />
