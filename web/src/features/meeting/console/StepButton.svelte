<!--
  One place of the console's bar. It ignores a press that may have been meant for something else:

  - A new meaning gets a new element. A mouse button or key that went down on the old one presses
    nothing, and the keyboard's focus goes to the bar's sentence.
  - The button settles for a second after its meaning changed, a command was answered, or a press
    was ignored. A run of presses therefore counts as one.
-->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import type { Choice } from './choices';

  interface Props {
    choice: Choice | undefined;
    class: string;
    /** A command is on its way to the server. */
    sending: boolean;
    onpress: (choice: Choice) => void;
    onignored: (choice: Choice) => void;
  }
  let { choice, class: placeClass, sending, onpress, onignored }: Props = $props();

  const SETTLING_MS = 1000;
  const meaning = $derived(choice?.meaning);
  const isSending = $derived(sending);
  let settling = $state(false);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isFirstRender = true;

  function settle(): void {
    settling = true;
    clearTimeout(timer);
    timer = setTimeout(() => (settling = false), SETTLING_MS);
  }

  $effect.pre(() => {
    void [meaning, isSending];
    if (!isFirstRender) {
      settle();
    }
    isFirstRender = false;
  });

  function ignore(ignored: Choice): void {
    if (!ignored.blocked) {
      settle();
    }
    onignored(ignored);
  }
</script>

{#if choice}
  {#key meaning}
    <Button
      kind={choice.isRed ? 'primary' : 'quiet'}
      class={choice.isStep ? `${placeClass} step` : placeClass}
      blocked={choice.blocked}
      quietReason
      busy={sending || settling}
      onignored={() => ignore(choice)}
      onclick={() => onpress(choice)}
    >
      {choice.button}
    </Button>
  {/key}
{/if}
