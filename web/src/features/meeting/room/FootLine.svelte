<!-- Draws the footer of a member's or a guest's room: a status and the main button. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Clock from '@lucide/svelte/icons/clock';
  import Mic from '@lucide/svelte/icons/mic';
  import type { Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import type { FootStep } from './foot-step';

  interface Props {
    step: FootStep;
    /** At the end of the status. */
    time?: string;
    /** Further buttons. */
    children?: Snippet;
  }
  let { step, time, children }: Props = $props();
</script>

{#if step.status}
  <div class="foot">
    <p class={['status', step.tone]} role="status" data-focus>
      {#if step.tone === 'ok'}<Check size={24} />{:else if step.tone}<Clock size={22} />{/if}
      <span class="words">{step.status}</span>
      {#if time}<span class="time"><Digits text={time} /></span>{/if}
    </p>
    <div class="acts">
      {#if step.button}
        <Button
          kind={step.primary ? 'primary' : 'second'}
          wide
          busy={step.waiting}
          onclick={step.press}
        >
          {#snippet icon()}
            {#if step.icon === 'check'}<Check size={26} />
            {:else if step.icon}<Mic size={26} />{/if}
          {/snippet}
          {step.button}
        </Button>
      {/if}
      {@render children?.()}
    </div>
  </div>
{/if}

<style>
  .foot {
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 8px 14px;
    background: var(--paper);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
  .acts > :global(*) {
    flex: 1 7em;
  }
  .acts > :global(.primary) {
    flex: 1 0 auto;
    width: auto;
    max-width: 100%;
  }
  .status {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 10px;
    font-size: 1.0625rem;
    line-height: 1.25;
    font-weight: 600;
  }
  .words {
    flex: 1 7em;
  }
  .warn {
    color: var(--warn);
  }
  .ok {
    color: var(--ok);
  }
  .wait {
    color: var(--ink-2);
  }
  .time {
    margin-left: auto;
    color: var(--ink);
  }
  @media (min-width: 35em) {
    .foot {
      flex-direction: row;
      align-items: center;
      gap: 24px;
    }
    .words {
      flex: auto;
    }
    .status {
      flex-wrap: nowrap;
    }
    .acts {
      margin-left: auto;
      white-space: nowrap;
    }
  }
</style>
