<!-- The count as arithmetic: each voter has one outcome, and the outcomes make the base. -->
<script lang="ts">
  import type { Motion } from '$lib/api/types';
  import { t } from '$texts/vi/chair';

  let { motion }: { motion: Motion } = $props();
  const { hindered = 0, absent = 0, waiting = 0, barred_callers: barred = 0 } = $derived(motion);
  const isOpen = $derived(motion.state === 'open');
  const parts = $derived(
    [
      { kind: 'approve', n: motion.approve ?? 0, label: t('vote.approve'), always: true },
      {
        kind: 'hindered',
        n: hindered - waiting - barred,
        label: t(isOpen ? 'vote.no_link' : 'vote.hindered'),
      },
      { kind: 'hindered', n: waiting, label: t('vote.waiting') },
      { kind: 'hindered', n: barred, label: t('vote.barred_call') },
      { kind: 'disapprove', n: motion.disapprove ?? 0, label: t('vote.disapprove'), always: true },
      { kind: 'abstain', n: motion.abstain ?? 0, label: t('vote.abstain'), always: true },
      {
        kind: 'none',
        n: motion.not_voted - hindered - absent,
        label: t(isOpen ? 'vote.not_voted' : 'vote.silent'),
      },
      { kind: 'absent', n: absent, label: t('vote.absent') },
    ].filter(({ n, always }) => n || always),
  );
</script>

<div class="room">
  <div class="sum">
    {#each parts as part, i (part.label)}
      {#if i}<span class="sign">+</span>{/if}
      <div class="part">
        <span class="n"><i class={part.kind}></i>{part.n}</span>
        <b>{part.label}</b>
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
  i.hindered {
    border: 1.5px dashed var(--warn);
    background: var(--warn-tint);
  }
  i.absent {
    border-color: var(--line);
    background: var(--line);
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
