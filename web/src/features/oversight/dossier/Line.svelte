<!-- One line of the overview's list: a sign, its words, its buttons, and what is written under it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    warns?: boolean;
    sign: Snippet;
    children: Snippet;
    actions?: Snippet;
    below?: Snippet;
  }
  let { warns = false, sign, children, actions, below }: Props = $props();
</script>

<li class={{ warns }}>
  <div class="line">
    <div class="words">
      {@render sign()}
      <p>{@render children()}</p>
    </div>
    <div class="actions">{@render actions?.()}</div>
  </div>
  <div class="below">{@render below?.()}</div>
</li>

<style>
  li {
    position: relative;
    padding: 5px 16px;
    border-top: 1px solid var(--line);
  }
  .warns {
    background: var(--warn-tint);
  }
  .line,
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 0 12px;
  }
  .words {
    flex: 1 1 20rem;
    display: flex;
    align-items: center;
    gap: 12px;
    min-width: 0;
    min-height: 48px;
    padding: 4px 0;
  }
  .words > :global(svg) {
    flex: none;
    color: var(--ink-2);
  }
  p {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  @media (min-width: 600px) {
    .below {
      padding-left: 32px;
    }
  }
</style>
