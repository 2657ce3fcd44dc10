<!-- One member in the hall. The row keeps its place and its columns in every state. -->
<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import { heldDevices, stateOf, type MemberEnrolment } from './enrolments';

  interface Props {
    member: MemberEnrolment;
    mayChange: boolean;
    /** The ids of the held phones that the officer has seen. */
    ticked: SvelteSet<string>;
    busy: boolean;
    onopen: () => void;
    onqr: () => void;
  }
  let { member, mayChange, ticked, busy, onopen, onqr }: Props = $props();
  const t = texts(enrolOfficer);
  const id = $props.id();
  const status = $derived(stateOf(member));
  const held = $derived(heldDevices(member).at(-1));
</script>

<li class={status}>
  {#if held && mayChange}
    <label class="mark">
      <input
        {id}
        type="checkbox"
        aria-label={t('tick', { name: member.name, number: held.number })}
        checked={ticked.has(held.id)}
        onchange={() => ticked.delete(held.id) || ticked.add(held.id)}
      />
    </label>
  {:else if status === 'enrolled'}
    <span class="mark"><CircleCheck size={22} /></span>
  {:else}
    <span class="mark"><Hourglass size={22} /></span>
  {/if}
  <button type="button" class="name" onclick={onopen}>{member.name}</button>
  <div class="state">
    {#if held && mayChange}
      <label for={id}>
        {t(ticked.has(held.id) ? 'seen' : `look.${held.doubt ?? 'together'}`)}
        <b>{held.number}</b>
      </label>
    {:else if mayChange && status !== 'enrolled'}
      <Button small {busy} onclick={onqr}>
        {t('showQr')}<span class="sr">{member.name}</span>
      </Button>
    {:else}
      {t(`state.${status}`)}
    {/if}
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 48px minmax(0, 1fr) min(9.25rem, 48%);
    align-items: center;
    min-height: 58px;
    padding-right: 8px;
    font-size: 1rem;
    border: solid var(--line);
    border-width: 0 1px 1px 0;
  }
  .held {
    background: var(--warn-tint);
  }
  .mark {
    display: grid;
    place-items: center;
    height: 48px;
  }
  .enrolled .mark,
  .enrolled .state {
    color: var(--ok);
  }
  input {
    width: 24px;
    height: 24px;
    margin: 0;
    accent-color: var(--ink);
  }
  .name {
    min-height: 48px;
    padding: 0 4px 0 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    line-height: 1.25;
    text-align: left;
    text-decoration: underline dotted;
    text-underline-offset: 4px;
    cursor: pointer;
  }
  .state {
    text-align: right;
  }
  .state label {
    display: flex;
    align-items: center;
    justify-content: flex-end;
    gap: 8px;
    min-height: 48px;
    line-height: 1.2;
  }
  b {
    font-size: 1.375rem;
    font-variant-numeric: tabular-nums;
  }
</style>
