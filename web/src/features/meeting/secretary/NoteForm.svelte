<!-- The field for the next note of an item, as high as the page allows. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/chair';
  import { t as course } from '$texts/vi/course';
  import { ui } from '$texts/vi/ui';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import type { Draft, Notebook } from './notebook.svelte';

  const LONGEST = 4000;
  const USUAL = {
    discussion: 'opinion',
    questions: 'question',
    self_criticism: 'self_criticism',
  } as const;
  const KINDS = [
    'opinion',
    'reserved',
    'question',
    'reply',
    'self_criticism',
    'criticism',
    'conclusion',
  ] as const;

  interface Props {
    controller: ConsoleController;
    notebook: Notebook;
    item: string;
    /** Writing has begun here, or a note was saved. */
    onwrite: () => void;
    onsave: () => void;
  }
  let { controller, notebook, item, onwrite, onsave }: Props = $props();
  const view = $derived(controller.view);

  /** Until the first letter it follows the floor; from then on it stays with its speaker. */
  const draft = $derived.by((): Draft => {
    const now = item === view.current_item;
    const person = (now && view.floor?.person) || '';
    return (
      notebook.draft(item) ?? { text: '', person, kind: now ? USUAL[view.work.step] : 'opinion' }
    );
  });
  const excess = $derived(draft.text.length - LONGEST);
  let missing = $state(false);
  let field: HTMLTextAreaElement;

  function change(part: Partial<Draft>) {
    missing = false;
    onwrite();
    notebook.write(item, part.text === '' ? undefined : { ...draft, ...part });
  }

  function save(event: Event) {
    event.preventDefault();
    field.focus();
    missing = !draft.text.trim();
    if (missing || excess > 0) return;
    void notebook.save(item);
    onsave();
  }
</script>

<form onsubmit={save}>
  <textarea
    bind:this={field}
    aria-label={t('notes.text')}
    placeholder={t('notes.hint')}
    bind:value={() => draft.text, (text) => change({ text })}
    onkeydown={(event) => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) save(event);
    }}></textarea>
  <CharacterNotice text={draft.text} />
  <ErrorText
    text={excess > 0
      ? texts(ui)('tooLong', { n: excess })
      : missing
        ? t('notes.missing')
        : notebook.refused}
  />
  <div class="foot">
    <select
      aria-label={course('note.who')}
      bind:value={() => draft.person, (person) => change({ person })}
    >
      <option value="">{course('note.nobody')}</option>
      {#each view.people as { id, name, attendance } (id)}<option value={id}>
          {attendance.startsWith('absent') ? course('note.absent', { name }) : name}
        </option>{/each}
      {#each view.guest_people ?? [] as { id, name, title } (id)}<option value={id}>
          {name}, {title}
        </option>{/each}
    </select>
    <select aria-label={t('notes.kind')} bind:value={() => draft.kind, (kind) => change({ kind })}>
      {#each KINDS as kind (kind)}<option value={kind}>{t(`notes.kind.${kind}`)}</option>{/each}
    </select>
    <Button small type="submit">{t('notes.save')}</Button>
  </div>
</form>

<style>
  form {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  textarea {
    flex: 1;
    width: 100%;
    min-height: 6rem;
    padding: 12px 16px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-small);
    background: var(--surface);
    font-size: 1.1875rem;
    resize: none;
  }
  textarea::placeholder {
    color: var(--ink-3);
  }
  textarea:focus-visible {
    outline-offset: -2px;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  select {
    flex: 1 1 5.5rem;
    min-width: 0;
  }
  select:first-child {
    flex: 2 1 7.5rem;
  }
</style>
