<!-- After the slip: that the ballot has arrived, how many have, and the result. Never the choice. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Clock from '@lucide/svelte/icons/clock';
  import EyeOff from '@lucide/svelte/icons/eye-off';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { t } from '$texts/vi/slip';
  import BoxVote from './BoxVote.svelte';
  import OwnBallot from './OwnBallot.svelte';
  import SlipHead from './SlipHead.svelte';
  import Turnout from './Turnout.svelte';
  import type { Voter } from './voter.svelte';

  let { voter, above }: { voter: Voter; above: Snippet } = $props();
  const { live, motion, receipt } = $derived(voter);
  const ICONS = { ok: Check, wait: Clock, warn: TriangleAlert };

  const said = $derived.by((): { tone: keyof typeof ICONS; title: string; why?: string } => {
    const earlier = voter.voted ? ` ${t('earlier')}` : '';
    if (motion.state === 'void')
      return {
        tone: 'warn',
        title: t('voided'),
        why: t('voidedWhy', { reason: motion.void_reason }),
      };
    if (voter.doubt) return { tone: 'warn', title: t('tooLate') };
    if (voter.interrupted)
      return { tone: 'warn', title: t('tooLate'), why: t('tooLateWhy') + earlier };
    if (voter.sending && motion.state === 'open')
      return { tone: 'wait', title: t('sending'), why: t('sendingWhy') };
    if (voter.sending && voter.lost)
      return { tone: 'warn', title: t('tooLate'), why: t('unsent') + earlier };
    if (receipt?.refused)
      return { tone: 'warn', title: t('refused'), why: receipt.refused + earlier };
    if (!voter.voted) return { tone: 'wait', title: t('notCast') };
    const here = motion.box.my_ballot === receipt?.encrypted?.hash;
    const newer = !!receipt?.ack && receipt.ack.seq > (live.view?.head.seq ?? 0);
    return { tone: 'ok', title: t('cast'), why: here || newer ? '' : t('fromElsewhere') };
  });
  const Icon = $derived(ICONS[said.tone]);
</script>

<Sheet label={motion.text} closer={false} {above} onclose={() => voter.close()}>
  <div class="receipt">
    <SlipHead {live} {motion} />
    {#if motion.state === 'announced'}
      <h1>{t('result')}</h1>
      <p class="second">{motion.text}</p>
      <BoxVote {live} {motion} />
      <OwnBallot {voter} />
    {:else}
      {#if !voter.doubt}<span class={['disc', said.tone]}><Icon size={40} /></span>{/if}
      <div class="words" role="status">
        <h1>{said.title}</h1>
        <p class="second">{motion.text}</p>
      </div>
      {#if said.why}<p role="status">{said.why}</p>{/if}
      <OwnBallot {voter} />
      {#if motion.state !== 'void'}
        <div class="card">
          <Turnout {motion} />
          <p class="note">{t('resultLater')}</p>
        </div>
        {#if voter.voted && motion.state === 'open'}
          <p class="note hidden"><EyeOff size={22} />{t('hidden')}</p>
        {/if}
      {/if}
    {/if}
  </div>
  {#snippet foot()}
    <div class="acts">
      {#if voter.mayVote}
        <Button kind="quiet" small wide onclick={() => voter.mark()}>
          {t(voter.voted ? 'again' : 'open')}
        </Button>
      {/if}
      <Button kind={voter.doubt ? 'second' : 'primary'} wide onclick={() => voter.close()}>
        {t('back')}
      </Button>
    </div>
  {/snippet}
</Sheet>

<style>
  .receipt,
  .card,
  .acts {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  .receipt {
    gap: 12px;
  }
  .receipt > :global(.banner) {
    border-radius: var(--r-control);
  }
  .disc {
    align-self: center;
    display: grid;
    place-items: center;
    width: 68px;
    height: 68px;
    margin-top: 8px;
    border-radius: 50%;
    color: var(--surface);
  }
  .disc > :global(svg) {
    stroke-width: 2.5;
  }
  .ok {
    background: var(--ok);
  }
  .warn {
    background: var(--warn);
  }
  .wait {
    background: var(--sunken);
    color: var(--ink-2);
  }
  .words {
    text-align: center;
    overflow-wrap: anywhere;
  }
  .words h1 {
    font-size: 2rem;
  }
  .card {
    padding: 14px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .note {
    font-size: 1rem;
    line-height: 1.4;
    color: var(--ink-2);
  }
  .hidden {
    display: flex;
    gap: 12px;
  }
  .hidden > :global(svg) {
    flex: none;
  }
</style>
