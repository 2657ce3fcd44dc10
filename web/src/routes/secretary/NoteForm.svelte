<!-- The form for one note. What is typed stays on this device until it is in the log. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Note } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '../chair/controller.svelte';
  import { t as course } from '$texts/vi/course';
  import PersonSelect from '../course/PersonSelect.svelte';

  interface Props {
    controller: ConsoleController;
    /** None: it belongs to the session as a whole. */
    item: string | null;
    person?: string | null;
    onclose: () => void;
  }
  let { controller, item, person = null, onclose }: Props = $props();

  const key = untrack(() => `note/${controller.view.id}/${item ?? ''}/${person ?? ''}`);
  let text = $state(kept());
  const USUAL = {
    discussion: 'opinion',
    questions: 'question',
    self_criticism: 'self_criticism',
  } as const;
  let kind = $state<Note['kind']>(
    untrack(() =>
      item === controller.view.current_item ? USUAL[controller.view.work.step] : 'opinion',
    ),
  );
  /** Who spoke in the meeting room without having the floor, or asks for an opinion to be kept. */
  let named = $state('');
  let missing = $state('');

  function kept(): string {
    try {
      return sessionStorage.getItem(key) ?? '';
    } catch {
      return '';
    }
  }

  $effect(() => {
    try {
      if (text) sessionStorage.setItem(key, text);
      else sessionStorage.removeItem(key);
    } catch {
      // No storage in this window: the words stay in the field only.
    }
  });

  async function save() {
    missing = text.trim() ? '' : t('notes.missing');
    if (missing) return;
    if (
      await controller.send('note', {
        item,
        person: person ?? (named || null),
        text,
        kind,
      })
    ) {
      text = '';
      onclose();
    }
  }

  const kinds = (
    [
      'opinion',
      'reserved',
      'question',
      'reply',
      'self_criticism',
      'criticism',
      'conclusion',
    ] as const
  ).map((value) => ({
    value,
    label: t(`notes.kind.${value}`),
  }));
</script>

<form
  onsubmit={(event) => {
    event.preventDefault();
    void save();
  }}
>
  <Field
    label={person
      ? t('notes.write.for', { name: controller.name(person) })
      : t(item ? 'notes.item' : 'notes.outside')}
    bind:value={text}
    rows={3}
    maxlength={4000}
    error={missing}
  />
  <CharacterNotice {text} />
  <Select label={t('notes.kind')} bind:value={kind} options={kinds} small />
  {#if !person}<PersonSelect
      people={controller.view.people}
      label={course('note.who')}
      empty={course('note.nobody')}
      bind:value={named}
    />{/if}
  {#if controller.refused}<p class="warn" role="alert">{controller.refused}</p>{/if}
  <div class="foot">
    <Button small onclick={onclose} kind="quiet">{t('ask.cancel')}</Button>
    <Button small type="submit" busy={controller.sending === 'note'}>{t('notes.save')}</Button>
  </div>
</form>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
    margin: 10px 0;
    padding: 16px;
    border-radius: var(--r-control);
    background: var(--sunken);
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 10px;
  }
  .warn {
    color: var(--warn);
    font-weight: 600;
  }
</style>
