<!-- A dialog with a form that runs one action. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import Button from './Button.svelte';
  import Dialog from './Dialog.svelte';
  import ErrorText from './ErrorText.svelte';

  interface Props {
    title: string;
    /** What the button says that does it, and the one that does not. */
    act: string;
    cancel: string;
    /** Rejects with why it was not done. */
    onact: () => Promise<unknown>;
    onclose: () => void;
    action?: Action;
    wide?: boolean;
    pinned?: boolean;
    /** As in Dialog. */
    unsaved?: boolean;
    children: Snippet;
  }
  let {
    title,
    act,
    cancel,
    onact,
    onclose,
    action = new Action(),
    wide = false,
    pinned = false,
    unsaved,
    children,
  }: Props = $props();
</script>

<!-- While the act is on its way nobody may leave without learning how it ended. -->
<Dialog
  {title}
  {wide}
  {pinned}
  {unsaved}
  onclose={() => action.busy || onclose()}
  onsubmit={() => void action.run(onact)}
>
  {@render children()}
  <ErrorText text={action.error} />
  {#snippet foot(close)}
    <Button onclick={close}>{cancel}</Button>
    <Button kind="primary" type="submit" busy={action.busy}>{act}</Button>
  {/snippet}
</Dialog>
