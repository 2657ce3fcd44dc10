<!-- One item of a draft's agenda. Its motion, declaration and place in the order unfold below; on a
     phone, so do all of its fields. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Grip from '@lucide/svelte/icons/grip-vertical';
  import Paperclip from '@lucide/svelte/icons/paperclip';
  import type { Snippet } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';
  import type { Member, SessionDetail } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { monthName } from '$lib/i18n/month';
  import { nameAmong } from '$lib/i18n/namesakes';
  import Chip from '$lib/ui/Chip.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { convene } from '$texts/vi/convene';
  import { t as k } from '$texts/vi/kinds';
  import type { Draft, DraftItem } from '$features/session/agenda';
  import DecisionSelect from '../console/DecisionSelect.svelte';
  import Declare from './Declare.svelte';
  import MarkedField from './MarkedField.svelte';
  import PersonSelect from './PersonSelect.svelte';
  import TextLink from './TextLink.svelte';
  import { markedPieces } from './month-marks';

  interface Props {
    line: DraftItem;
    open: boolean;
    number: number;
    mode: Draft['mode'];
    stored: SessionDetail | null;
    people: Member[];
    dragging: HTMLLiAttributes;
    onattach?: (item: string) => void;
    /** The buttons that move and remove the item. */
    children: Snippet;
  }
  let {
    line = $bindable(),
    open = $bindable(),
    number,
    mode,
    stored,
    people,
    dragging,
    onattach,
    children,
  }: Props = $props();
  const t = texts(convene);
  const kinds = (['report', 'discussion', 'vote', 'other'] as const).map((value) => ({
    value,
    label: t(`draft.item.kind.${value}`),
  }));
  const title = $derived(markedPieces(line, 'title', stored));
  const presenter = $derived(people.find(({ id }) => id === line.presenter));
  const carriedFrom = $derived(stored?.carried_from?.[line.id ?? '']);
  const secret = $derived(line.content === 'state_secret');
  const voted = $derived(line.kind === 'vote');
  const motion = $derived(markedPieces(line, 'motion', stored));
  const showsMotion = $derived(open || motion.length > 1 || line.motion.trim().length < 3);
  const papers = $derived(stored?.documents.filter((one) => one.item_id === line.id).length);
  const resolves = $derived(
    voted && stored?.items.find((item) => item.id === line.id)?.decision === 'resolution',
  );
</script>

<!-- Not spread: that would add 2 KB of Svelte to every member's first download. -->
<li
  id={line.key}
  class={dragging.class}
  ondragstart={dragging.ondragstart}
  ondragover={dragging.ondragover}
  ondrop={dragging.ondrop}
  ondragend={dragging.ondragend}
>
  <div class={['row', { open }]} role="group" aria-label={t('draft.item', { number })}>
    <button type="button" class="summary" aria-expanded={open} onclick={() => (open = !open)}>
      <span class="number">{number}</span>
      <b>
        {#if secret}{k('secret.item')}{:else if !line.title.trim()}{t('draft.item.untitled')}{:else}
          {#each title as { text, was }, n (n)}{#if was}<mark>{text}</mark>{:else}{text}{/if}{/each}
        {/if}
      </b>
      <ChevronDown size={20} />
    </button>
    <b class="grip" draggable="true"><Grip size={16} />{number}</b>
    <div class="title">
      {#if secret}{k('secret.item')}{:else}
        <MarkedField
          label={t('draft.item.title')}
          bind:value={line.title}
          pieces={title}
          maxlength={300}
          oneLine
          oninput={() => (open ||= voted)}
        />
      {/if}
    </div>
    <div class="kind">
      <Select label={t('draft.item.kind')} bind:value={line.kind} options={kinds} />
    </div>
    <div class="presenter">
      <PersonSelect label={t('draft.item.presenter')} bind:value={line.presenter} {people} />
    </div>
    <div class="minutes">
      <Field
        label={t('draft.item.minutes')}
        type="number"
        min="1"
        max="480"
        inputmode="numeric"
        bind:value={
          () => line.minutes,
          (value: string | number | null) => (line.minutes = String(value ?? ''))
        }
      />
    </div>
    <div class="attached">
      <span class="brief meta">
        {presenter ? nameAmong(presenter, people) : ''}
        {#if papers}<Paperclip size={16} /><span>{t('draft.item.papers', { n: papers })}</span>{/if}
      </span>
      {#if carriedFrom}
        <Chip>{t('draft.item.carried', { month: monthName(Number(carriedFrom.slice(5))) })}</Chip>
      {/if}
      {#if line.content}<b>{k(`content.${line.content}`)}</b>{/if}
      {#if line.id && !secret}
        {const id = $derived(line.id)}
        <button type="button" onclick={() => onattach?.(id)}>
          {papers ? t('draft.item.papers', { n: papers }) : t('draft.item.attach')}
        </button>
      {/if}
      {#if stored && line.id && !secret}<TextLink session={stored} item={line.id} />{/if}
      {#if stored && resolves && !secret}
        <a href="/phien/{stored.id}/chuan-bi/nghi-quyet/{line.id}">{t('draft.item.resolution')}</a>
      {:else if voted && !secret}
        <button type="button" aria-expanded={open} onclick={() => (open = !open)}>
          {t('draft.item.question')}
        </button>
      {/if}
    </div>
    <button
      type="button"
      class="more"
      aria-label={t('draft.item.more', { number })}
      aria-expanded={open}
      onclick={() => (open = !open)}
    >
      <Ellipsis size={22} />
    </button>
  </div>
  <div class={['details', { open }]}>
    {#if voted}
      {#if showsMotion && !secret}
        <MarkedField
          label={t('draft.item.motion')}
          bind:value={line.motion}
          pieces={motion}
          maxlength={2000}
          oninput={() => (open = true)}
        />
      {/if}
      <DecisionSelect
        bind:value={line.decision}
        text={secret ? '' : `${line.title}. ${line.motion}`}
        {mode}
      />
    {/if}
    {#if open}
      <Declare what="item" bind:value={line.content} />
      <div class="moves">{@render children()}</div>
    {/if}
  </div>
</li>

<style>
  li {
    padding: 2px 12px;
    border-bottom: 1px solid var(--line);
  }
  .row,
  .attached,
  .moves {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
  }
  .above {
    box-shadow: inset 0 3px var(--ink);
  }
  .below {
    box-shadow: inset 0 -3px var(--ink);
  }
  .grip {
    display: flex;
    align-items: center;
    width: 2.25rem;
    min-height: 44px;
    cursor: grab;
  }
  .title {
    flex: 1 1 calc(100% - 3rem);
  }
  .kind,
  .presenter {
    flex: 1 1 12rem;
  }
  .minutes {
    width: 5rem;
  }
  .attached {
    flex: 1 1 70%;
  }
  a,
  button {
    display: grid;
    place-items: center;
    min-width: 44px;
    min-height: 44px;
    padding: 0;
    border: 0;
    background: none;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .details > :global(*) {
    margin-block: 4px;
  }
  /* Only the select is folded: its warnings stay. */
  .details:not(.open) > :global(.field) {
    display: none;
  }
  .summary {
    grid-template-columns: 1.5rem minmax(0, 1fr) auto;
    place-items: center start;
    width: 100%;
    font-size: 1.0625rem;
    text-align: left;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  .open .summary > :global(svg) {
    rotate: 180deg;
  }
  .number {
    color: var(--ink-3);
  }
  mark {
    background: var(--warn-tint);
    color: inherit;
  }
  .brief {
    flex: 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 4px;
    padding-left: 1.5rem;
  }
  .open .brief {
    display: none;
  }
  @media not (min-width: 60em) {
    .row:not(.open) {
      row-gap: 0;
    }
    .grip,
    .more,
    .row:not(.open) > :is(.title, .kind, .presenter, .minutes),
    .row:not(.open) .attached > button {
      display: none;
    }
  }
  @media (min-width: 60em) {
    .summary,
    .brief {
      display: none;
    }
    .row {
      display: grid;
      grid-template-columns: var(--columns);
    }
    .row :global(label) {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .details {
      max-width: 52rem;
      padding-left: calc(2.25rem + 10px);
    }
  }
</style>
