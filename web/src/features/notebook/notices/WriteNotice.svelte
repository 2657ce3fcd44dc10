<!-- The heading of the sent notices, and the dialog that sends one to all or to those chosen. -->
<script lang="ts">
  import { ApiError } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { notices } from '$texts/vi/notices';

  interface Props {
    title: string;
    to: 'members' | 'cells' | 'bodies';
    choices: () => Promise<{ value: string; label: string }[]>;
    /** `chosen` is null for all. */
    onsend: (words: { title: string; text: string }, chosen: string[] | null) => Promise<void>;
  }
  let { title, to, choices, onsend }: Props = $props();
  const t = texts(notices);

  let step = $state<'closed' | 'open' | 'sent'>('closed');
  let words = $state({ title: '', text: '' });
  let whom = $state<'all' | 'some'>('all');
  let chosen = $state<string[]>([]);
  const known = resource(() => (whom === 'some' ? choices() : null));

  async function send() {
    if (whom === 'some' && !chosen.length) throw new ApiError('nobody', t('nobody'));
    await onsend(words, whom === 'all' ? null : chosen);
    [words, whom, chosen, step] = [{ title: '', text: '' }, 'all', [], 'sent'];
  }

  keepUnsent(
    () => `notice/${to}`,
    () => words,
    (kept) => (words = kept),
  );
</script>

<header>
  <h2>{title}</h2>
  <Button kind="primary" small onclick={() => (step = 'open')}>{t('write')}</Button>
</header>
{#if step === 'sent'}<p role="status">{t('done')}</p>{/if}
{#if step === 'open'}
  <FormDialog
    title={t('write')}
    act={t('send')}
    cancel={t('cancel')}
    onact={send}
    onclose={() => (step = 'closed')}
  >
    <Field label={t('subject')} maxlength={200} required bind:value={words.title} />
    <Field
      label={t('text')}
      hint={t('text.hint')}
      rows={5}
      maxlength={4000}
      bind:value={words.text}
    />
    <Select
      label={t('to')}
      options={[
        { value: 'all', label: t(`to.${to}`) },
        { value: 'some', label: t(`some.${to}`) },
      ]}
      bind:value={whom}
    />
    {#if whom === 'some'}
      <Loaded of={known}>
        {#snippet children(options)}<Checkboxes
            label={t(`pick.${to}`)}
            {options}
            bind:chosen
          />{/snippet}
      </Loaded>
    {/if}
  </FormDialog>
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
  }
  p {
    color: var(--ok);
    font-weight: 600;
  }
</style>
