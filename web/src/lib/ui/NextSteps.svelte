<!-- A checklist of first steps: done, possible now, later. Gone when all is done. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Lock from '@lucide/svelte/icons/lock';
  import { texts } from '$lib/i18n';
  import { firstSteps } from '$texts/vi/first-steps';
  import Button from './Button.svelte';
  import Card from './Card.svelte';
  import { nextStep, type Step } from './steps';

  interface Props {
    steps: Step[];
    /** The page's own red button does the next step. */
    quiet?: boolean;
  }
  let { steps, quiet = false }: Props = $props();
  const t = texts(firstSteps);
  const next = $derived(nextStep(steps));
</script>

{#if steps.some((step) => !step.done)}
  <Card label={t('title')}>
    <h2>{t('title')}</h2>
    <ol>
      {#each steps as step, i (step.label)}
        <li class={{ done: step.done, next: step === next }}>
          <span class="mark">
            {#if step.done}<Check size={20} /><span class="sr">{t('done')}:</span>{:else}{i +
                1}{/if}
          </span>
          <div>
            <p class="label">{step.label}</p>
            {#if step.help && !step.done}<p class="meta">{step.help}</p>{/if}
          </div>
          {#if !step.done && step.blocked}
            <p class="meta blocked"><Lock size={18} />{step.blocked}</p>
          {:else if !step.done && step.controls}
            <div class="controls">{@render step.controls(step === next)}</div>
          {:else if !step.done && step.act}
            <Button
              small
              kind={step === next && !quiet ? 'primary' : 'quiet'}
              href={step.act.href}
              onclick={step.act.press}
            >
              {step.act.label}
            </Button>
          {/if}
        </li>
      {/each}
    </ol>
  </Card>
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 8px 14px;
    padding: 10px 0;
    border-top: 1px solid var(--line);
  }
  ol {
    padding-top: 10px;
  }
  .mark {
    display: grid;
    place-items: center;
    width: 32px;
    height: 32px;
    border: 1.5px solid var(--line-strong);
    border-radius: 50%;
    font-weight: 600;
  }
  .done .mark {
    border-color: var(--ok);
    color: var(--ok);
  }
  .done .label {
    color: var(--ink-2);
  }
  .next .mark {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }
  .next .label {
    font-weight: 600;
  }
  .blocked {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .controls {
    grid-column: 2 / -1;
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  @media (max-width: 599px) {
    .controls {
      grid-column: 1 / -1;
    }
    .blocked,
    li > :global(.button) {
      grid-column: 2 / -1;
      justify-self: start;
    }
  }
</style>
