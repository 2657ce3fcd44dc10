<!-- Lets a site's teller enter its raised hands from the member's room. It stays through a lost
     link, during which the server allows the teller nothing. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { sheets } from '$lib/ui/sheets.svelte';
  import { t } from '$texts/vi/sites';
  import { ConsoleController } from '$features/session/console/controller.svelte';
  import { handsToEnter } from '$features/session/console/marks';
  import PostNotice from '$features/session/PostNotice.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import HandsSheet from '../hall/HandsSheet.svelte';
  import { keptHands } from '../hall/kept-hands';

  let { live, above }: { live: LiveSession; above: Snippet } = $props();
  const controller = untrack(() => new ConsoleController(live));
  const view = $derived(controller.view);
  const mayEnter = $derived(controller.may('enter-hands'));
  const motion = $derived.by(() => {
    const { motion } = view;
    const me = controller.person(view.me);
    const isCutOff = me?.attendance === 'dropped' && me.place === 'in_room';
    const isByName = motion?.state === 'open' && !motion.paper && !motion.box;
    return mayEnter || (isCutOff && isByName) ? motion : null;
  });
  const vote = $derived(motion ? `${motion.id}/${motion.attempt}` : '');
  /** The vote whose sheet was opened. */
  let openedVote = $state('');
  const isOpen = $derived(!!vote && openedVote === vote);
  const open = () => (openedVote = vote);
  const close = () => (openedVote = '');

  const isWaiting = $derived(!!live.outbox.has('enter-hands'));
  const isRefusedLate = $derived(
    live.outbox.refusals.some(({ item }) => item.name === 'enter-hands'),
  );
  /** The marks are read again whenever the sheet closes. */
  const remaining = $derived(
    motion && !isOpen && !isWaiting
      ? handsToEnter(view, motion, keptHands(view, motion).value.marks)
      : 0,
  );
  const reminder = $derived(remaining ? t('hands.remaining', { n: remaining }) : '');
  const status = $derived.by(() => {
    if (isWaiting) return t(live.outbox.held ? 'hands.held' : 'hands.sending');
    return mayEnter ? reminder : t('hands.cut_off');
  });
</script>

{#if motion}
  <div class="prompt">
    {#if status}<p role="status">{status}</p>{/if}
    <Button small wide onclick={open}>{t('hands')}</Button>
  </div>
  <!-- The ballot and its receipt cover the button. -->
  {#if reminder && sheets.open.length}
    <PostNotice
      priority="session"
      title={reminder}
      actions={[{ label: t('hands.open'), press: open }]}
    />
  {/if}
{/if}
{#if isOpen && motion}
  <Sheet label={t('hands')} {above} onclose={close} closer={false} apart>
    <div class="work">
      <h2>{motion.text}</h2>
      {#key vote}<HandsSheet {controller} {motion} />{/key}
    </div>
    {#snippet foot()}
      <div class="foot">
        {#if !isRefusedLate}<ErrorText text={controller.refused} />{/if}
        {#if status}
          <p role="status">{status}</p>
        {:else if controller.offer}
          <Button kind="primary" wide busy={!!controller.sending} onclick={controller.offer.press}>
            {controller.offer.button}
          </Button>
        {:else if motion.ballots.some((ballot) => ballot.by_hand)}
          <p role="status">{t('hands.recorded')}</p>
        {/if}
        <Button kind="quiet" small wide onclick={close}>{t('close')}</Button>
      </div>
    {/snippet}
  </Sheet>
{/if}

<style>
  .prompt,
  .foot {
    display: grid;
    gap: 8px;
  }
  .prompt {
    padding: 8px 14px;
    background: var(--paper);
  }
  p {
    font-weight: 600;
  }
  /* Only the names scroll, so that the motion stays in sight. */
  .work {
    display: flex;
    flex-direction: column;
    gap: 6px;
    height: 100%;
    min-height: 12rem;
  }
  h2 {
    flex: none;
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    overflow: hidden;
    font-size: 1.0625rem;
  }
</style>
