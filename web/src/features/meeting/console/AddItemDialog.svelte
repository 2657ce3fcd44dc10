<!-- The dialog that adds an item to the agenda, with the cell's agreement. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/chair';
  import ActDialog from '$features/session/console/ActDialog.svelte';
  import type { Asking, ConsoleController } from '$features/session/console/controller.svelte';
  import { labelsOf } from './labels';
  import { t as kinds } from '$texts/vi/kinds';

  let { controller, asking }: { controller: ConsoleController; asking: Asking } = $props();

  const words = $derived(labelsOf(controller, asking.act));
  const places = $derived([
    ...controller.view.items
      .filter(({ state }) => state === 'waiting')
      .map(({ item: { id, label: number, title } }) => ({
        value: id,
        label: t('add.before', { number, title }),
      })),
    { value: '', label: t('add.last') },
  ]);
  // A state secret must be declared in the summons.
  const options = (['discipline', 'personnel', 'election'] as const).map((value) => ({
    value,
    label: kinds(`content.${value}`),
  }));
  let content = $state('');
  let title = $state('');
  let before = $state(untrack(() => places[0]?.value ?? ''));

  const body = () =>
    title.trim().length < 3
      ? t('add.missing')
      : { title, before: before || null, agreed: true, contents: content ? [content] : null };
</script>

<ActDialog
  {controller}
  title={words.head}
  act={t('add.agreed')}
  command="add-item"
  {body}
  onclose={() => (controller.asking = null)}
>
  <p>{words.line}</p>
  <Field label={t('add.title')} hint={t('add.help')} bind:value={title} maxlength={300} />
  <CharacterNotice text={title} />
  <Select label={t('add.place')} bind:value={before} options={places} />
  <Select
    label={kinds('declare.item')}
    empty={kinds('content.none')}
    {options}
    bind:value={content}
  />
</ActDialog>
