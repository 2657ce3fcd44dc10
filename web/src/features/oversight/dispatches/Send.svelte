<!-- The dialog that sends a notice, a document or an authorisation: `to` one cell, or to those
     chosen. -->
<script lang="ts">
  import SendIcon from '@lucide/svelte/icons/send';
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, get, post } from '$lib/api/client';
  import type { Addressee } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import { dispatches, forRecord } from '$texts/vi/dispatches';
  import Loaded from '$lib/ui/Loaded.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { addressed, choicesOf, countCells, onlyCells } from './addressees';
  import { Enclosure } from './enclosure.svelte';
  import EnclosureField from './EnclosureField.svelte';
  import EnclosurePreview from './EnclosurePreview.svelte';

  let { to, onsent }: { to?: Addressee; onsent?: () => void } = $props();
  const t = texts(dispatches);
  const KINDS = ['notice', 'paper', 'permit', 'reminder'] as const;
  const BLANK = { title: '', text: '', number: '', until: '' };
  const action = new Action({ stepUp: true });

  let step = $state<'closed' | 'open' | 'sent'>('closed');
  const known = resource(() => (step === 'open' && !to ? get('/api/officer/cells') : null));
  let kind = $state<(typeof KINDS)[number] | 'revocation'>('notice');
  const onPermit = $derived(kind === 'permit' || kind === 'revocation');
  const offered = $derived(known.value && (onPermit ? onlyCells(known.value) : known.value));
  /** A permit of one's own cell is revoked in its register. */
  const kinds = $derived([...KINDS, ...(offered?.bodies?.length ? ['revocation' as const] : [])]);
  let whom = $state<'all' | 'some'>('some');
  let chosen = $state<string[]>([]);
  let said = $state({ ...BLANK });
  const enclosure = new Enclosure();

  async function send() {
    const whither = to
      ? { cells: [to], bodies: [] }
      : offered && addressed(offered, whom === 'all' ? null : chosen);
    if (!whither?.cells.length && !whither?.bodies.length)
      throw new ApiError('nobody', t('send.nobody'));
    if (kind === 'revocation') enclosure.choose(null);
    if (!(await enclosure.upload())) return;
    const own = {
      title: kind === 'permit' || kind === 'revocation' ? forRecord(`kind.${kind}`) : said.title,
      until: kind === 'permit' && said.until ? said.until : null,
      file: enclosure.sha256,
    };
    await post('/api/officer/dispatches', { ...said, ...own, ...whither, kind });
    said = { ...BLANK };
    enclosure.choose(null);
    [kind, whom, chosen] = ['notice', 'some', []];
    step = 'sent';
    onsent?.();
  }

  function open() {
    enclosure.drop();
    action.error = '';
    step = 'open';
  }

  keepUnsent(
    () => `dispatch/${JSON.stringify(to)}`,
    () => ({ ...said, form: { kind, whom, chosen, file: enclosure.name } }),
    ({ form, ...kept }) => {
      said = kept;
      if (!form) return;
      ({ kind, whom, chosen } = form);
      enclosure.name = form.file;
    },
  );
</script>

<Button small kind="quiet" onclick={open}>
  {#snippet icon()}<SendIcon size={18} />{/snippet}
  {t('send')}
</Button>
{#if step === 'sent'}<span role="status">{t('send.done')}</span>{/if}
{#if step === 'open' && !action.awaitingStepUp}
  <FormDialog
    title={t('send')}
    act={t('send.go')}
    cancel={t('cancel')}
    {action}
    onact={send}
    onclose={() => (step = 'closed')}
  >
    <Select
      label={t('send.kind')}
      options={kinds.map((value) => ({
        value,
        label: t(value === 'revocation' ? 'send.revoke' : `kind.${value}`),
      }))}
      bind:value={kind}
    />
    <Field label={t('send.number')} maxlength={160} required={onPermit} bind:value={said.number} />
    {#if kind === 'permit'}
      <Field type="date" label={t('send.until')} required bind:value={said.until} />
    {:else if !onPermit}
      <Field label={t('send.title')} maxlength={300} required bind:value={said.title} />
    {/if}
    <Field
      label={t(kind === 'revocation' ? 'send.reason' : 'text')}
      hint={t('final')}
      rows={3}
      maxlength={4000}
      bind:value={said.text}
    />
    {#if kind !== 'revocation'}<EnclosureField label={t('send.file')} {enclosure} />{/if}
    {#if !to}
      <Loaded of={known}>
        {#snippet children(all)}
          {const list = $derived(offered ?? all)}
          {const wide = $derived(list.bodies?.length || list.cells.some((one) => !one.cell_id))}
          <Select
            label={t('send.to')}
            options={[
              { value: 'some', label: t(wide ? 'send.some.wide' : 'send.some') },
              {
                value: 'all',
                label:
                  countCells(list) || !wide
                    ? t(wide ? 'send.all.wide' : 'send.all', { n: countCells(list) })
                    : t('send.all.committees'),
              },
            ]}
            bind:value={whom}
          />
          {#if whom === 'some'}
            <Checkboxes
              label={t(wide ? 'send.places' : 'send.cells')}
              options={choicesOf(list)}
              bind:chosen
            />
          {/if}
        {/snippet}
      </Loaded>
    {/if}
  </FormDialog>
{/if}
<EnclosurePreview {enclosure} onconfirmed={() => void action.run(send)} />
<StepUp {action} />
