<!-- One secret vote on a member's device: its banner, its slip and its receipt. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/slip';
  import OwnBallot from './OwnBallot.svelte';
  import { pauseForSlip } from './pause.svelte';
  import Slip from './Slip.svelte';
  import SlipNotice from './SlipNotice.svelte';
  import SlipReceipt from './SlipReceipt.svelte';
  import { Voter, type Boxed } from './voter.svelte';

  interface Props {
    live: LiveSession;
    motion: Boxed;
    media: MediaRoom | null;
    above: Snippet;
    onfactor: (then: () => void) => void;
    console?: { asked: boolean; onopened: () => void };
    /** Told whether the member's own ballot is in doubt. */
    ondoubt: (doubted: boolean) => void;
  }
  let { live, motion, media, above, onfactor, console, ondoubt }: Props = $props();
  // svelte-ignore state_referenced_locally
  const voter = new Voter(live, () => motion);
  const pause = pauseForSlip(voter, () => media);
  const hasFloor = $derived(!!live.view?.me && live.view.floor?.person === live.view.me);
  const paused = $derived(hasFloor ? 'pausedWithFloor' : 'paused');
  const privacy = $derived(
    [t(pause.inRoom ? 'inRoom' : paused), console ? t('projected') : ''].join(' '),
  );
  const tellsOwn = $derived(
    voter.doubt ||
      (voter.lost && voter.atHand) ||
      (console && motion.state === 'closed' && voter.voted),
  );

  $effect(() => {
    if (!console && voter.due && !media?.publisher.sharing && !pause.elsewhere) voter.mark();
  });
  $effect(() => {
    if (!console?.asked || !voter.atHand) return;
    untrack(() => (voter.mark(), console.onopened()));
  });
  $effect(() => ondoubt(!!voter.doubt));
  // Whoever leads asks for this ballot: a slip put aside comes back.
  const reminded = $derived(live.view?.reminded_at);
  $effect(() => {
    if (reminded) untrack(() => !console && voter.mayVote && !voter.voted && voter.mark());
  });
  // The chair has a vote to lead: the receipt closes as soon as the log has the ballot.
  $effect(() => {
    const chairs = console && live.view?.chair === live.view?.me;
    if (chairs && voter.reading && voter.receipt?.ack && !voter.interrupted) voter.close();
  });
</script>

{#if pause.elsewhere}
  <Banner title={t('pausedElsewhere')}>
    {t('pausedElsewhereWhy')}
    {#snippet action()}<Button small onclick={pause.resume}>{t('resume')}</Button>{/snippet}
  </Banner>
{/if}
{#if voter.atHand && !console && !voter.marking && !voter.reading}<SlipNotice {voter} />{/if}
{#if !voter.reading && tellsOwn}
  <OwnBallot {voter} />
{/if}
{#if voter.marking}
  <Slip {voter} {above} {privacy} unwatched={pause.unwatched} {onfactor} />
{:else if voter.reading}
  <SlipReceipt {voter} {above} />
{/if}
