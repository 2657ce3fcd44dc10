<!-- One notice. Folded, it has its title and first action, and on a wide screen its text. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import { ignoreSecondTap } from '$lib/ui/double-tap';
  import Reload from '$lib/ui/Reload.svelte';
  import { isUrgent, type Notice } from './notices';

  interface Props {
    notice: Notice;
    folded?: boolean;
    /** At the end of the line. */
    children?: Snippet;
  }
  let { notice, folded = false, children }: Props = $props();
</script>

<div class={['line', notice.priority, { folded }]}>
  <div class="message" role={isUrgent(notice) ? 'alert' : 'status'}>
    <p><b>{notice.title}</b> <span>{notice.text}</span></p>
    {#each notice.actions ?? [] as { label, press }, index (index)}
      <div hidden={folded && index > 0} role="presentation" onclickcapture={ignoreSecondTap}>
        <Button small kind={index ? 'quiet' : 'second'} onclick={() => press()}>{label}</Button>
      </div>
    {/each}
    <Reload why={notice.title} />
  </div>
  {@render children?.()}
</div>

<style>
  .line {
    container-type: inline-size;
    display: flex;
    align-items: flex-start;
    background: var(--sunken);
    color: var(--ink);
    font-size: min(1rem, 21px);
    line-height: 1.25;
  }
  .connection,
  .session,
  .answer {
    background: var(--warn-tint);
  }
  .receipt {
    background: var(--ok-tint);
  }
  .message {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    min-height: 44px;
    padding: 4px 4px 4px 14px;
  }
  p {
    flex: 1 1 20em;
    overflow-wrap: anywhere;
  }
  .folded p {
    flex-basis: 8em;
  }
  .line .message :global(.button) {
    min-height: 44px;
    padding: 2px 8px;
    font-size: inherit;
  }
  @container (max-width: 56rem) {
    .folded span {
      display: none;
    }
  }
</style>
