<!-- Confirms that a member leaves the session. In the meeting room they can lend the phone instead. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import type { SessionView } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { go } from '$lib/browser/router.svelte';
  import { room } from '$texts/vi/room';
  import { roomSheets } from '$texts/vi/room-sheets';

  interface Props {
    view: SessionView;
    above: Snippet;
    busy: boolean;
    onleave: () => void;
    onclose: () => void;
  }
  let { view, above, busy, onleave, onclose }: Props = $props();
  const t = texts(room);
  const s = texts(roomSheets);

  const me = $derived(view.people.find((one) => one.id === view.me));
  const onDevices = $derived(
    view.motions.filter((one) => one.paper && one.paper.method !== 'paper'),
  );
  /** Signing out would erase this phone's part of the key. */
  const holdsKey = $derived(
    onDevices.some(
      ({ state, box }) =>
        state !== 'void' && box?.stage !== 'counted' && box?.board.includes(me?.id ?? ''),
    ),
  );
  const canLend = $derived(
    me?.place === 'in_room' && me.attendance === 'present' && onDevices.length > 0 && !holdsKey,
  );
  const lending = new Action();
  const lend = () =>
    lending.run(async () => {
      await self.signOut();
      go('/dang-nhap', { replace: true });
    });
</script>

<Sheet label={s('leaveTitle')} title {above} {onclose}>
  <p>{s('leaveWhy')}</p>
  {#if canLend}<p>{s('lendWhy')}</p>{/if}
  {#if lending.error}<p role="alert"><b>{lending.error}</b></p>{/if}
  {#snippet foot()}
    <div>
      <Button wide onclick={onclose}>{s('stay')}</Button>
      {#if canLend}<Button wide busy={lending.busy} onclick={lend}>{s('lend')}</Button>{/if}
      <Button kind="primary" wide {busy} onclick={onleave}>{t('leave')}</Button>
    </div>
  {/snippet}
</Sheet>

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
</style>
