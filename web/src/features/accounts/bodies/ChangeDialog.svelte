<!-- Merges, splits, moves, ends or deletes a body. -->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, del, post } from '$lib/api/client';
  import type { CellOfBody, ManagedBody } from '$lib/api/types';
  import BodyPicker from './BodyPicker.svelte';
  import { existing } from './tree';
  import { texts } from '$lib/i18n';
  import { go } from '$lib/browser/router.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { bodies } from '$texts/vi/bodies';
  import StepUp from '../identity/StepUp.svelte';
  import CellChoice from './CellChoice.svelte';
  import {
    addressOf,
    cellsWithKeys,
    decidedToday,
    kindsFor,
    targetsOf,
    type Kind,
  } from './changes';
  import DecisionFields from './DecisionFields.svelte';

  interface Props {
    all: ManagedBody[];
    body: ManagedBody;
    cells: CellOfBody[];
    ondone: (waits?: boolean) => void;
    onclose: () => void;
  }
  let { all, body, cells, ondone, onclose }: Props = $props();
  const t = texts(bodies);
  const action = new Action({ stepUp: true });
  let kind = $state<Kind | ''>('');
  let target = $state('');
  let decision = $state(decidedToday());
  const part = $state({ name: '', code: '', bodies: [] as string[] });
  const chosen = new SvelteSet<string>();
  const targets = $derived(new Set(kind ? targetsOf(all, body, kind).map(({ id }) => id) : []));
  const lower = $derived(existing(all).filter((one) => one.parent_id === body.id));

  function send() {
    const url = `/api/admin/bodies/${body.id}` as const;
    const missing = (what: 'kind' | 'day' | 'body') =>
      new ApiError('missing', t(`change.no_${what}`), 400);
    if (!kind) throw missing('kind');
    if (!decision.day) throw missing('day');
    if (kind === 'end') return post(`${url}/end`, decision);
    if (kind === 'split') {
      return post(`${url}/split`, { ...decision, ...part, cells: cellsWithKeys(cells, chosen) });
    }
    if (!targets.has(target)) throw missing('body');
    return kind === 'merge'
      ? post(`${url}/merge`, { ...decision, successor_id: target })
      : post(`${url}/move`, { ...decision, parent_id: target });
  }

  async function save() {
    if (kind !== 'delete') return ondone((await send()).awaits_approval);
    await del(`/api/admin/bodies/${body.id}`);
    go(addressOf(body.parent_id), { replace: true });
    ondone();
  }
</script>

<FormDialog
  wide
  title={t('change.title', { name: body.name })}
  act={t('change.do')}
  cancel={t('cancel')}
  {action}
  onact={save}
  {onclose}
>
  <Select
    label={t('change.kind')}
    empty={t('change.choose')}
    options={kindsFor(all, body).map((value) => ({ value, label: t(`kind.${value}`) }))}
    bind:value={kind}
  />
  {#if kind}<p class="second">{t(`help.${kind}`)}</p>{/if}
  {#if kind === 'merge' || kind === 'move'}
    <BodyPicker
      label={t(`target.${kind}`)}
      bodies={all}
      only={(id) => targets.has(id)}
      bind:value={target}
    />
  {:else if kind === 'split'}
    <Field label={t('name')} maxlength={120} bind:value={part.name} />
    <Field label={t('code')} maxlength={40} bind:value={part.code} />
    {#if lower.length}
      <Checkboxes
        label={t('split.bodies')}
        options={lower.map(({ id, name }) => ({ value: id, label: name }))}
        bind:chosen={part.bodies}
      />
    {/if}
    {#if cells.length}<CellChoice {cells} {chosen} />{/if}
  {/if}
  {#if kind && kind !== 'delete'}<DecisionFields bind:decision />{/if}
</FormDialog>
<StepUp {action} />
