<!-- Tells a member that this vote is secret, and how they are counted. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SessionView } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/paper';
  import ResultSheet from './ResultSheet.svelte';
  import { elected, forMe, paperAtHand, stateOf } from '$features/secret_ballots/paper/paper';

  let { live, view, above }: { live: LiveSession; view: SessionView; above: Snippet } = $props();
  const motion = $derived(paperAtHand(view));
  /** The motion whose sheet is open: whoever reads it goes on reading when the chair goes on. */
  let opened = $state('');
  const read = $derived(view.motions.find((one) => one.id === opened && !one.paper?.replaced));
  const names = $derived((motion ? elected(motion) : []).map((one) => live.name(one)).join(', '));
  const counts = $derived(live.may('enter-count'));
</script>

<!-- An open vote on devices has the slip's own banner. -->
{#if motion && motion.state !== 'void' && !(motion.box && motion.state === 'open')}
  <Banner kind={counts ? 'warn' : 'quiet'} title="{stateOf(motion)}: {motion.text}.">
    {forMe(motion, view.me)}
    {#if names}{t('elected', { names })}{/if}
    {#snippet action()}
      <Button small kind={counts ? 'primary' : 'second'} onclick={() => (opened = motion.id)}>
        {t(counts ? 'count' : motion.paper.sheet ? 'see.result' : 'see')}
      </Button>
    {/snippet}
  </Banner>
{/if}
{#if read}<ResultSheet {live} motion={read} {above} onclose={() => (opened = '')} />{/if}
