<!-- In the member's room: the way to the slip while the vote is open, and to the receipt. -->
<script lang="ts">
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t as paper } from '$texts/vi/paper';
  import { t } from '$texts/vi/slip';
  import type { Voter } from './voter.svelte';

  let { voter }: { voter: Voter } = $props();
  const { live, motion } = $derived(voter);
  const title = $derived(`${paper('state.open')}: ${motion.text}.`);
  const absent = $derived(!!live.me?.votes && !live.me.checked_in);
</script>

{#if motion.state === 'void'}
  <Banner title="{t('voided')}.">{t('voidedWhy', { reason: motion.void_reason })}</Banner>
{:else if motion.state !== 'open'}
  {#if voter.own === 'counted' && motion.state === 'closed' && !voter.lost}
    <Banner kind="ok" title={t('own.counted')} />
  {/if}
{:else if voter.voted || voter.sending}
  {const refused = $derived(voter.receipt?.refused)}
  <Banner
    kind={refused ? 'warn' : voter.sending ? 'quiet' : 'ok'}
    title="{t(refused ? 'refused' : voter.sending ? 'sending' : 'cast')}."
  >
    {#snippet action()}<Button small onclick={() => voter.read()}>{t('see')}</Button>{/snippet}
  </Banner>
{:else if voter.mayVote}
  <Banner {title}>
    {#if motion.attempt > 1}{t('repeated')}{/if}
    {#snippet action()}
      <Button small wide kind="primary" onclick={() => voter.mark()}>{t('open')}</Button>
    {/snippet}
  </Banner>
{:else}
  <Banner kind="quiet" {title}>{paper(absent ? 'mine.absent' : 'mine.outside')}</Banner>
{/if}
