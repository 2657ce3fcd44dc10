<!-- Whose device or server a box waits for, and how the chair goes on without a silent phone. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import type { Motion } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/box';
  import { acts } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  /** A box is usually ready sooner, and then nobody needs to be named. */
  const PATIENCE_MS = 8000;
  const SMALLEST_BOARD = 2;

  interface Props {
    controller: ConsoleController;
    motion: Motion;
    /** The component is made anew for another box or stage. */
    box: NonNullable<Motion['box']>;
  }
  let { controller, motion, box }: Props = $props();
  const url = untrack(() => `/api/sessions/${controller.view.id}/boxes/${box.id}` as const);
  /** Nothing is awaited then, but a restored server may have lost the key. */
  const idle = untrack(() => box.stage === 'ready' || box.stage === 'open');
  const status = resource(() => get(url)).poll(idle ? 20_000 : 2000);
  const since = untrack(() => controller.now);

  const waiting = $derived(box.stage === 'keying' ? (status.value?.waiting ?? []) : []);
  const overdue = $derived(
    waiting.filter(
      (one) => controller.now - since > PATIENCE_MS || controller.person(one)?.connected === false,
    ),
  );
  const phones = $derived(overdue.filter((one) => box.board.includes(one)));
  const named = (trustee: string) =>
    trustee === 'cell' || trustee === 'committee'
      ? t(`awaited.${trustee}`)
      : t('awaited.phone', { name: controller.name(trustee) });
</script>

{#if status.value?.problem}
  <p class="warn" role="alert"><b>{status.value.problem}</b></p>
{/if}
{#if phones.length || (overdue.length && !status.value?.problem)}
  <p class="warn" role="status">
    <b>{t('awaited', { names: overdue.map(named).join(', ') })}</b>
    {#if phones.length}{t('awaited.help')}{/if}
  </p>
{/if}
{#if phones.length && controller.may('request-box')}
  <div>
    {#if box.board.length - phones.length >= SMALLEST_BOARD}
      <Button
        small
        busy={!!controller.sending}
        onclick={() => controller.do('request-box', { motion: motion.id, without: phones })}
      >
        {t('without', { name: phones.map((one) => controller.name(one)).join(', ') })}
      </Button>
    {:else}
      <Button
        small
        onclick={() => controller.do('propose-matter', { item: motion.item_id, purpose: 'board' })}
      >
        {t('board.again')}
      </Button>
    {/if}
  </div>
{:else if status.value?.problem && motion.state === 'proposed' && controller.may('request-box')}
  <div>
    <Button small kind="quiet" onclick={() => controller.do('request-box', { motion: motion.id })}>
      {acts.rekey_box?.button}
    </Button>
  </div>
{/if}

<style>
  .warn {
    color: var(--warn);
  }
</style>
