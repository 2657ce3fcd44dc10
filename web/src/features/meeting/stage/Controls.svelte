<!-- The one row of controls under the stage. What does not fit goes into its menu. -->
<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import GuideLink from '$features/guide/GuideLink.svelte';
  import ControlButton from './ControlButton.svelte';
  import ControlGroups from './ControlGroups.svelte';
  import { arrange, type Control } from './controls';

  interface Props {
    controls: readonly Control[];
    /** Content and faces, unless the row is compact or the device has no media. */
    sides: readonly Control[];
    /** In rem, so that larger letters leave fewer places. */
    width: number;
    /** Three controls and the menu, each in a fixed place. */
    compact?: boolean;
    /** A sheet is open, and has the row. */
    covered?: boolean;
  }
  let { controls, sides, width, compact = false, covered = false }: Props = $props();
  const t = texts(roomStage);
  const SWITCH_REM = 16;
  let open = $state(false);

  const narrow = $derived(width < 40);
  const stacked = $derived(compact || width < 54);
  /** The view switch ends the row at every step. */
  const layouts = $derived(narrow ? [] : sides);
  const free = $derived(width - (layouts.length ? SWITCH_REM : 0));
  /** Beside the menu's own button. Labels in the row of a laptop are longer than on a phone. */
  const places = $derived(
    Math.floor(stacked ? (free - 3.5) / (narrow ? 4.4 : 5.5) : (free - 6) / 10),
  );
  /** A narrow row has only the side that is not shown, as its last control. */
  const other = $derived(narrow ? sides.find((one) => !one.pressed) : undefined);
  const { row, menu } = $derived(arrange(controls, compact ? 3 : places - (other ? 1 : 0)));
  const leave = $derived(menu.find(({ id }) => id === 'leave'));
  const listed = $derived(menu.filter((one) => one !== leave));
  const close = () => (open = false);
</script>

<div class={['row', { stacked, compact, covered }]} role="group" aria-label={t('controls')}>
  {#each row as control (control.id)}<ControlButton {control} {stacked} />{/each}
  {#if other}<ControlButton control={{ ...other, pressed: undefined }} stacked />{/if}
  {#if menu.length}
    <ControlButton
      control={{
        id: 'more',
        label: t('more'),
        state: menu.find((one) => one.news)?.news,
        icon: Ellipsis,
        press: () => (open = true),
      }}
      {stacked}
    />
  {/if}
  {#if layouts.length}
    <div class="switch">
      {#each layouts as control (control.id)}<ControlButton {control} {stacked} />{/each}
    </div>
  {/if}
</div>
{#if open}
  <Dialog title={t('more')} onclose={close} pinned>
    <ControlGroups controls={listed} onpress={close}>
      <GuideLink to="su-co#khong-co-tieng-hoac-hinh" />
    </ControlGroups>
    {#snippet foot()}
      {#if leave}
        <Button small kind="quiet" onclick={() => (close(), leave.press())}>{leave.label}</Button>
      {/if}
      <Button small onclick={close}>{t('close')}</Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  .row {
    flex: none;
    display: flex;
    gap: 4px;
    color: var(--on-stage);
    --ink: var(--on-stage);
    --ink-2: var(--on-stage-2);
    --sunken: var(--stage-2);
  }
  .stacked {
    gap: 0;
  }
  .stacked > :global(button) {
    flex: 1 1 auto;
  }
  /* A label can wrap and a state cannot, so buttons without a state give up their width first. */
  .stacked > :global(button:not(:has(span))) {
    flex-shrink: 20;
  }
  /* Four or five words side by side cannot grow as far as running text. */
  .row :global(.stacked) {
    font-size: min(0.9375rem, 21px);
  }
  .row :global(.stacked span) {
    white-space: nowrap;
  }
  .row:not(.stacked) > :global([data-control='hand']) {
    min-width: 10.25rem;
  }
  .covered {
    visibility: hidden;
  }
  .compact {
    display: grid;
    grid-template-columns: 26fr 29fr 26fr 19fr;
    padding: 2px;
  }
  .compact :global(.stacked) {
    padding: 2px 0;
    font-size: min(0.9375rem, 21px, 5.4vw);
  }
  .row > :global([data-control='hand'][aria-pressed='true']) {
    --ink: var(--stage);
    --ink-2: var(--stage);
    background: var(--on-stage);
    color: var(--stage);
  }
  .switch {
    flex: none;
    align-self: center;
    display: flex;
    margin-left: auto;
    border-radius: var(--r-small);
    background: var(--stage-2);
  }
  .switch > :global(button.stacked) {
    padding-inline: 8px;
  }
  .switch :global([aria-pressed='true']) {
    background: var(--stage-line);
    box-shadow: inset 0 0 0 1.5px var(--on-stage-2);
  }
</style>
