<!-- The pencil at the end of a part's words. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';

  interface Props {
    label: string;
    expanded?: boolean;
    onclick: () => void;
  }
  let { label, expanded, onclick }: Props = $props();
</script>

<button aria-label={label} aria-expanded={expanded} {onclick}><Pencil size={20} /></button>

<style>
  button {
    display: inline-grid;
    place-items: center;
    width: 44px;
    height: 44px;
    margin: -10px 0;
    padding: 0;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    color: var(--ink-3);
    vertical-align: middle;
  }
</style>
