<!-- The dialog in which an outvoted member enters a reserved opinion. -->
<script lang="ts">
  import type { LabelledItem, SessionView } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { forRecord, t } from '$texts/vi/course';
  import { isSecret } from '$features/session/types';

  interface Props {
    live: LiveSession;
    view: SessionView;
    items: LabelledItem[];
    onclose: (done: boolean) => void;
  }
  let { live, view, items, onclose }: Props = $props();
  // svelte-ignore state_referenced_locally
  let item = $state(items.at(-1)?.id ?? '');
  let text = $state('');
  const secret = $derived(isSecret(view) || isSecret(view, item));
  const options = $derived(
    items.map((one) => ({ value: one.id, label: `${one.label}. ${one.title}` })),
  );

  async function reserve() {
    await live.give('reserve-opinion', { item, text: secret ? forRecord('secret.words') : text });
    onclose(true);
  }

  keepUnsent(
    'reserved-opinion',
    () => ({ item, text: secret ? '' : text }),
    (kept) => ({ item, text } = kept),
  );
</script>

<FormDialog
  title={t('reserve.open')}
  act={t('save')}
  cancel={t('cancel')}
  onact={reserve}
  onclose={() => onclose(false)}
>
  <Select label={t('reserve.about')} {options} bind:value={item} />
  {#if secret}
    <p>{t('reserve.secret')}</p>
  {:else}
    <Field
      label={t('reserve.text')}
      hint={t('reserve.help')}
      bind:value={text}
      rows={3}
      maxlength={1000}
      required
    />
    <CharacterNotice {text} />
  {/if}
</FormDialog>
