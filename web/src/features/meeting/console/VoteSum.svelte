<!-- The count as arithmetic: yes, no, abstentions and those who have not voted make the base. -->
<script lang="ts">
  import type { Motion } from '$lib/api/types';
  import { t } from '$texts/vi/chair';

  interface Props {
    motion: Motion;
    /** Of those who have not voted, how many are present. */
    here: number;
  }
  let { motion, here }: Props = $props();
  const parts = $derived([
    { kind: 'approve', n: motion.approve ?? 0, label: t('vote.approve'), sub: '' },
    { kind: 'disapprove', n: motion.disapprove ?? 0, label: t('vote.disapprove'), sub: '' },
    { kind: 'abstain', n: motion.abstain ?? 0, label: t('vote.abstain'), sub: '' },
    {
      kind: 'none',
      n: motion.not_voted,
      label: t(motion.state === 'open' ? 'vote.not_voted' : 'vote.without'),
      sub:
        motion.not_voted && motion.state !== 'announced'
          ? t('vote.not_voted.detail', { here, away: Math.max(0, motion.not_voted - here) })
          : '',
    },
  ]);
</script>

<div class="room">
  <div class="sum">
    {#each parts as part, i (part.kind)}
      {#if i}<span class="sign">+</span>{/if}
      <div class="part">
        <span class="n"><i class={part.kind}></i>{part.n}</span>
        <b>{part.label}</b>
        {#if part.sub}<span class="sub">{part.sub}</span>{/if}
      </div>
    {/each}
    <span class="n total">= {motion.base}</span>
  </div>
</div>

<style>
  .room {
    container-type: inline-size;
  }
  .sum {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    justify-content: space-between;
    gap: 8px 10px;
    padding-top: 10px;
    border-top: 1px solid var(--line);
  }
  .part {
    display: flex;
    flex-direction: column;
    font-size: 1rem;
    line-height: 1.4;
  }
  .n {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    font-size: 2.25rem;
    font-weight: 700;
    line-height: 1.25;
  }
  .sign {
    padding-top: 8px;
    font-size: 1.25rem;
    color: var(--ink-3);
  }
  .sub {
    color: var(--ink-3);
  }
  i {
    width: 16px;
    height: 30px;
    border: 1.5px solid var(--ink);
    border-radius: 3px;
    background: var(--surface);
  }
  i.approve {
    background: var(--ink);
  }
  i.disapprove {
    background: repeating-linear-gradient(-45deg, var(--surface) 0 3px, var(--ink) 3px 5px);
  }
  i.abstain {
    background: linear-gradient(
      var(--surface) calc(50% - 1.5px),
      var(--ink) calc(50% - 1.5px) calc(50% + 1.5px),
      var(--surface) calc(50% + 1.5px)
    );
  }
  i.none {
    border-color: var(--line-mid);
  }
  /* The sum in one line needs this much room. */
  @container (max-width: 610px) {
    .sign,
    .total {
      display: none;
    }
    .n {
      font-size: 1.75rem;
    }
  }
  @container (max-width: 479px) {
    .sum {
      display: grid;
      grid-template-columns: 1fr 1fr;
      gap: 6px 12px;
    }
    .part {
      font-size: min(1rem, 17px);
      line-height: 1.25;
    }
    b {
      font-weight: 400;
    }
    .n {
      gap: 8px;
      font-size: 1.375rem;
    }
    .n i {
      height: 22px;
    }
  }
</style>
