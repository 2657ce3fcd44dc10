<!-- The form of a draft: title, time, place, mode and agenda. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, post, put, ApiError } from '$lib/api/client';
  import type { SessionBody, SessionDetail } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { convene } from '$texts/vi/convene';
  import { inWords, localTime, toIso } from '$lib/ui/date-input';
  import {
    bodyOf,
    draftOf,
    itemsOf,
    missing,
    retitled,
    type Draft,
    type Missing,
  } from '$features/session/agenda';
  import { forRecord, t as k } from '$texts/vi/kinds';
  import AgendaTable from './AgendaTable.svelte';
  import MonthSelect from './MonthSelect.svelte';
  import { monthsNear } from './months';
  import { describeChange } from './draft-changes';
  import Kind from './Kind.svelte';
  import PersonSelect from './PersonSelect.svelte';
  import { candidates } from './candidates';

  interface Props {
    cell: string;
    /** The stored draft, or what a new one starts from. */
    from: SessionDetail | Draft;
    save: (body: SessionBody) => Promise<SessionDetail | void>;
    reload?: () => Promise<SessionDetail>;
    /** Unsaved changes exist. */
    dirty?: boolean;
    onattach?: (item: string) => void;
  }
  let { cell, from, save, reload, dirty = $bindable(false), onattach }: Props = $props();
  const t = texts(convene);

  const edit = new Edit(
    untrack(() => from),
    {
      formOf: (one) => ('id' in one ? draftOf(one) : one),
      reload: () => reload?.(),
      describe: describeChange,
      // The first participant of a group presides, so their order has a meaning.
      whole: ['participants'],
    },
  );
  const draft = $derived(edit.form);
  const roster = resource(() => get(`/api/cells/${cell}/members`));
  const members = $derived(roster.value?.members.filter((one) => !one.left_at) ?? []);
  const { leaders, summoned, writers } = $derived(candidates(members, draft));
  let wrong = $state<Missing | null>(null);
  const action = new Action();
  let form = $state<HTMLFormElement>();
  /** The line that may not be held this way, and the draft in one room that takes such lines. */
  let barred = $state('');
  let apart = $state.raw<SessionDetail | null>(null);
  const barredAt = $derived(draft.lines.findIndex((line) => line.key === barred));

  $effect(() => {
    dirty = edit.dirty;
  });
  $effect(() => {
    const newest = from;
    untrack(() => edit.follow(newest));
  });

  const modes = (['hybrid', 'online', 'in_room'] as const).map((value) => ({
    value,
    label: t(`draft.mode.${value}`),
  }));

  /** The last whole date: while one is typed, there is none. */
  let dated = untrack(() => draft.starts);
  $effect(() => {
    dated = draft.starts || dated;
  });
  const month = $derived(draft.month ?? draft.starts.slice(0, 7));

  function countFor(chosen: string) {
    draft.title = retitled(draft.title, month, chosen);
    draft.month = chosen;
  }

  /** The month follows the day, unless another one near it was chosen. */
  function appoint(starts: string) {
    untrack(() => {
      if (starts && (dated.startsWith(month) || !monthsNear(starts).includes(month)))
        countFor(starts.slice(0, 7));
    });
    draft.starts = starts;
  }

  async function setApart() {
    const stored = apart && (await get(`/api/sessions/${apart.id}`));
    const body = bodyOf(
      {
        ...draft,
        title: forRecord('apart.title'),
        starts: localTime(new Date(Date.parse(toIso(draft.starts)) + 86_400_000)),
        month: undefined,
        mode: 'in_room',
        kind: draft.kind === 'committee' ? 'committee' : 'extraordinary',
        lines: [...(stored ? itemsOf(stored) : []), draft.lines[barredAt]!],
      },
      stored,
    );
    apart = await (apart
      ? put(`/api/sessions/${apart.id}`, body)
      : post(`/api/cells/${cell}/sessions`, body));
    draft.lines = draft.lines.filter((line) => line.key !== barred);
  }

  const saveDraft = () => edit.save((form, read) => save(bodyOf(form, 'id' in read ? read : null)));

  async function submit(act = saveDraft) {
    wrong = missing(draft);
    action.error = '';
    if (wrong) return;
    await action.run(() =>
      act().catch((error: unknown) => {
        const number =
          error instanceof ApiError && error.code === 'item_barred' && error.params?.number;
        barred = (number && draft.lines[Number(number) - 1]?.key) || '';
        throw error;
      }),
    );
  }

  export const isSaving = () => action.busy;

  /** For the bar's button, from which a refusal may be out of sight. */
  export async function saveNow() {
    await submit();
    await tick();
    form?.querySelector('[role=alert]')?.scrollIntoView({ block: 'center' });
  }
</script>

<Unsaved when={() => dirty && !action.busy} />
<form
  bind:this={form}
  novalidate
  onsubmit={(event) => {
    event.preventDefault();
    void saveNow();
  }}
>
  <div class="facts">
    <Kind {cell} {members} bind:draft={edit.form} />
    <MonthSelect starts={draft.starts} bind:value={() => month, countFor} />
    <div class="when">
      <DateField
        label={t('draft.starts')}
        hint={inWords(draft.starts)}
        hour
        bind:value={() => draft.starts, appoint}
        error={wrong === 'starts' ? t('draft.missing.starts') : ''}
      />
    </div>
    <Select label={t('draft.mode')} bind:value={draft.mode} options={modes} />
    {#if draft.kind !== 'group'}
      <PersonSelect
        label={t('draft.presides')}
        bind:value={draft.chair}
        people={leaders}
        usual={leaders[0]}
      />
    {/if}
    <PersonSelect label={t('draft.minute_taker')} bind:value={draft.minuteTaker} people={writers} />
    <div class={{ wide: draft.kind === 'group' }}>
      <Field
        label={t('draft.name')}
        bind:value={draft.title}
        maxlength={200}
        error={wrong === 'title' ? t('draft.missing.title') : ''}
      />
      <CharacterNotice text={draft.title} />
    </div>
    <div>
      <Field
        label={t('draft.place')}
        placeholder={t('draft.place.hint')}
        bind:value={draft.place}
        maxlength={200}
        error={wrong === 'place' ? t('draft.missing.place') : ''}
      />
      <CharacterNotice text={draft.place} />
    </div>
  </div>
  <AgendaTable
    bind:draft={edit.form}
    stored={'id' in from ? from : null}
    people={summoned}
    {onattach}
  />
  {#if wrong === 'items' || wrong === 'motion'}
    <p class="warn" role="alert">{t(`draft.missing.${wrong}`)}</p>
  {/if}
  <OthersChanges {edit} />
  <ErrorText text={action.error || roster.error} />
  {#if action.error && barredAt >= 0}
    <div>
      <Button busy={action.busy} onclick={() => submit(setApart)}>
        {k('apart.act', { number: barredAt + 1 })}
      </Button>
    </div>
  {:else if apart}
    <p role="status">{k('apart.done')}</p>
  {/if}
  <!-- Lets Enter save; the visible button is in the bar. -->
  <input type="submit" hidden />
</form>

<style>
  form,
  .facts {
    display: flex;
    flex-direction: column;
    gap: 8px;
    font-size: 1rem;
  }
  .facts {
    padding: 6px 12px 10px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  form :global(div.field) {
    gap: 0;
  }
  form :global(.field .hint) {
    margin: 0;
  }
  form :global(.field .box) {
    min-height: 0;
  }
  form :global(.field :is(input, select)) {
    min-height: 44px;
    padding-block: 4px;
    padding-left: 12px;
    font-size: 1rem;
  }
  form :global(.field select) {
    padding-right: 36px;
  }
  form :global(.field input) {
    padding-right: 6px;
  }
  @media (min-width: 60em) {
    .facts {
      display: grid;
      grid-template-columns: minmax(0, 3.2fr) minmax(11.5rem, 2fr) minmax(0, 4.4fr) minmax(
          0,
          3.2fr
        );
      grid-auto-flow: dense;
      gap: 2px 10px;
    }
    .wide {
      grid-column: span 2;
    }
    .when :global(div.field) {
      flex-flow: wrap;
      column-gap: 10px;
    }
    .when :global(.box) {
      width: 100%;
    }
  }
  .warn {
    font-weight: 600;
    color: var(--warn);
  }
</style>
