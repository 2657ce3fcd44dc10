<!-- The form of a member's self-assessment. The draft is saved whenever typing pauses. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, put } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { Edit } from '$lib/state/edit.svelte';
  import { day } from '$lib/i18n/format';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from '$texts/vi/review';
  import { LEVELS, MAX_PART, PARTS, type OwnAssessment } from './review';

  const PAUSE_MS = 1500;

  let { from }: { from: OwnAssessment } = $props();
  const url = `/api/cells/${cell.id}/self-assessment` as const;
  let own = $state.raw(untrack(() => from));
  const edit = new Edit(
    untrack(() => from),
    {
      formOf: (stored) => ({ ...stored.text }),
      reload: async () => (await get(url)).assessment ?? undefined,
      describe: ({ path }) => t(path[0] as keyof OwnAssessment['text']),
    },
  );
  const action = new Action({ concurrent: true });
  let handing = $state(false);
  let saving = Promise.resolve(true);

  /** One after the other, so that handing in during an automatic save is not lost. */
  function save(hand_in: boolean) {
    const send = () =>
      edit.save(async (text, { revision }) => {
        own = (await put(url, { text, revision, hand_in })).assessment ?? own;
        // The server tidies spaces, which must not happen under the member's cursor.
        return { ...own, text };
      });
    return (saving = saving.then(() => action.run(send)));
  }

  async function handIn() {
    handing = true;
    if (await save(true)) scrollTo(0, 0);
    handing = false;
  }

  $effect(() => {
    $state.snapshot(edit.form);
    if (!edit.dirty || edit.others.some((one) => one.conflict)) return;
    const timer = setTimeout(() => !handing && save(false), PAUSE_MS);
    return () => clearTimeout(timer);
  });
  $effect(() => () => void (edit.dirty && save(false)));

  const changed = $derived(own.changed || edit.dirty);

  keepUnsentEdit(() => `${url}`, edit);
</script>

{#if own.handed_at}
  <Banner kind={changed ? 'warn' : 'ok'} title={t('own.handed', { day: day(own.handed_at) })}>
    {t(changed ? 'own.changed' : 'own.editable')}
  </Banner>
{/if}
<p class="second">{t('own.readers')}</p>
{#each PARTS as part (part)}
  <Field label={t(part)} rows={5} maxlength={MAX_PART} bind:value={edit.form[part]} />
{/each}
<Select
  label={t('level')}
  empty={t('level.none')}
  options={LEVELS.map((value) => ({ value, label: t(value) }))}
  bind:value={edit.form.level}
/>
<OthersChanges {edit} />
<ErrorText text={action.error} />
<p class="meta">
  {t(edit.dirty || !Object.values(edit.form).some(Boolean) ? 'own.saving' : 'own.saved')}
</p>
{#if !own.handed_at || changed}
  <Button kind="primary" wide busy={handing} onclick={handIn}>
    {t(own.handed_at ? 'own.hand_in_again' : 'own.hand_in')}
  </Button>
{/if}
<Unsaved when={() => edit.dirty} />
