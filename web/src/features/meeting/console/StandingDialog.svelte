<!-- The dialog that notes a suspension, prosecution or detention since the convening, or
     retracts such a note. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { t } from '$texts/vi/chair';
  import { dayInWords } from '$lib/ui/date-input';
  import type { Asking, ConsoleController } from '$features/session/console/controller.svelte';
  import { labelsOf } from './labels';

  let { controller, asking }: { controller: ConsoleController; asking: Asking } = $props();

  const body = $derived(asking.act.body);
  const wrong = $derived(body.standing === 'as_convened');
  const words = $derived(labelsOf(controller, asking.act));
  const people = $derived(
    controller.view.people
      .filter((one) => one.id !== controller.view.chair && !one.barred)
      .map((one) => ({ value: one.id, label: one.title ? `${one.name}, ${one.title}` : one.name })),
  );
  const standings: { value: 'suspended' | 'prosecuted'; label: string }[] = [
    { value: 'suspended', label: t('standing.suspended') },
    { value: 'prosecuted', label: t('standing.prosecuted') },
  ];

  let person = $state('');
  let standing = $state<'suspended' | 'prosecuted' | ''>('');
  let since = $state('');
  let document = $state('');
  let tried = $state(false);

  const unwritten = $derived(document.trim().length < 3);

  function submit() {
    tried = true;
    if (unwritten || (!wrong && (!person || !standing || !since))) return;
    const details = wrong ? {} : { person, standing, since };
    void controller.send('note-standing', { ...body, ...details, document: document.trim() });
  }
</script>

<Dialog title={words.head} onclose={() => (controller.asking = null)} onsubmit={submit}>
  <p>{words.line}</p>
  {#if !wrong}
    <Select
      label={t('ask.person')}
      bind:value={person}
      options={people}
      empty={t('ask.person')}
      error={tried && !person ? t('ask.person.missing') : ''}
    />
    <Select
      label={t('standing.why')}
      bind:value={standing}
      options={standings}
      empty={t('standing.why')}
      error={tried && !standing ? t('standing.why.missing') : ''}
    />
    <DateField
      label={t('standing.since')}
      hint={dayInWords(since)}
      bind:value={since}
      error={tried && !since ? t('standing.since.missing') : ''}
    />
  {/if}
  <Field
    label={wrong ? t('ask.reason') : t('standing.document')}
    hint={wrong ? '' : t('standing.document.help')}
    bind:value={document}
    rows={2}
    maxlength={300}
    error={tried && unwritten ? t(wrong ? 'ask.reason.missing' : 'standing.document.missing') : ''}
  />
  <CharacterNotice text={document} />
  {#if controller.refused}<p class="warn" role="alert"><b>{controller.refused}</b></p>{/if}
  {#snippet foot(close)}
    <Button onclick={close}>{t('ask.cancel')}</Button>
    <Button kind="primary" type="submit" busy={!!controller.sending}>{words.button}</Button>
  {/snippet}
</Dialog>

<style>
  .warn {
    color: var(--warn);
  }
</style>
