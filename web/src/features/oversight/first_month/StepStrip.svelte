<!-- A new cell's three steps side by side. A step that is left links to its form. -->
<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { t } from '$texts/vi/first-month';
  import { addressOf, stepsOf, type FirstMonth, type Step, type StepName } from './steps';

  let { month, current }: { month: FirstMonth; current?: StepName } = $props();
</script>

{#snippet content(step: Step, number: number)}
  {#if step.done}
    <span class="tick"><CircleCheck size={28} /><span class="sr">{t('done')}</span></span>
  {:else}
    <span class="number">{number}</span>
  {/if}
  <span><b>{t(step.name)}</b> <span class="meta">{step.detail}</span></span>
{/snippet}

<section aria-label="{t('of')} {month.cell_name}">
  <p><span class="meta">{t('of')}</span> <b>{month.cell_name}</b></p>
  <ol>
    {#each stepsOf(month) as step, index (step.name)}
      <li
        class={{ past: step.done && current && step.name !== current }}
        aria-current={step.name === current ? 'step' : undefined}
      >
        {#if step.done || step.name === current}
          <div>{@render content(step, index + 1)}</div>
        {:else}
          <a href="{addressOf(month)}?buoc={step.name}">{@render content(step, index + 1)}</a>
        {/if}
      </li>
    {/each}
  </ol>
</section>

<style>
  section,
  ol {
    display: flex;
    flex-wrap: wrap;
  }
  section {
    flex: none;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    font-size: 1rem;
    line-height: 1.3;
  }
  p {
    flex: 1 1 13rem;
    align-self: center;
    padding: 6px 14px;
    overflow-wrap: anywhere;
  }
  ol {
    flex: 4 1 48rem;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
    flex: 1 1 16rem;
    box-shadow: -1px -1px var(--line);
  }
  [aria-current] {
    background: var(--sunken);
  }
  a,
  div {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 52px;
    padding: 6px 14px;
    text-decoration: none;
    overflow-wrap: anywhere;
    outline-offset: -3px;
  }
  .meta {
    display: block;
    color: var(--ink-2);
  }
  .tick {
    display: grid;
    flex: none;
    color: var(--ok);
  }
  .number {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.75rem;
    height: 1.75rem;
    border: 1.5px solid var(--line-strong);
    border-radius: 50%;
    font-weight: 600;
  }
  [aria-current] .number {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }
  /* On a phone the open step's form needs the room. */
  @media (max-width: 599px) {
    .past {
      display: none;
    }
  }
</style>
