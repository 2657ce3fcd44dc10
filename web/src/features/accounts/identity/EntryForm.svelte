<!-- A form that fills an entry page, with its buttons at the bottom of a phone's screen. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    onsubmit?: () => void;
    children: Snippet;
    buttons: Snippet;
  }
  let { onsubmit, children, buttons }: Props = $props();

  function submit(event: SubmitEvent) {
    event.preventDefault();
    onsubmit?.();
  }
</script>

<form onsubmit={submit} novalidate>
  {@render children()}
  <div>{@render buttons()}</div>
</form>

<style>
  form,
  div {
    display: flex;
    flex-direction: column;
  }
  form {
    flex: 1;
    gap: 16px;
  }
  div {
    gap: 12px;
    margin-top: auto;
  }
  @media (min-width: 600px) {
    form {
      flex: none;
    }
  }
</style>
