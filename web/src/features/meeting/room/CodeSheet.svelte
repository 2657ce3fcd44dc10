<!-- Check-in by the code on the meeting room's screen. Whoever scanned it only confirms;
     whoever came otherwise, or too slowly, types it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { texts } from '$lib/i18n';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { room } from '$texts/vi/room';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { t as course } from '$texts/vi/course';

  interface Props {
    live: LiveSession;
    above: Snippet;
    onclose: () => void;
    /** Asks for the second factor, then goes on. */
    onfactor: (then: () => void) => void;
    code?: string;
  }
  let { live, above, onclose, onfactor, code = '' }: Props = $props();
  const t = texts(room);
  const s = texts(roomSheets);
  // svelte-ignore state_referenced_locally
  let typed = $state(code);
  const action = new Action({ stepUp: () => onfactor(() => void send()) });
  // svelte-ignore state_referenced_locally
  let scanned = $state(code !== '');

  $effect(() => {
    if (live.me?.checked_in && live.me.place === 'in_room') onclose();
  });

  async function send() {
    await action.run(async () => {
      await live.give('check-in-by-code', { code: typed.trim() });
      onclose();
    });
    if (!action.error) return;
    // The scanned code is spent: the one on the screen now must be typed.
    if (scanned) typed = '';
    scanned = false;
  }
</script>

<Sheet label={t('checkInHere')} title {above} {onclose}>
  <form
    onsubmit={(event) => {
      event.preventDefault();
      void send();
    }}
    novalidate
  >
    {#if scanned}
      <p>{s('inRoomScanned')}</p>
    {:else}
      <Field
        label={s('inRoomCodeLabel')}
        hint={live.view?.mode === 'in_room' ? course('room.code') : s('inRoomCodeWhy')}
        bind:value={typed}
        error={action.error}
        inputmode="numeric"
        autocomplete="off"
      />
    {/if}
    <Button
      kind="primary"
      type="submit"
      wide
      busy={action.busy}
      blocked={typed.trim() ? '' : s('inRoomCodeWhy')}
    >
      {t('checkInHere')}
    </Button>
  </form>
</Sheet>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
</style>
