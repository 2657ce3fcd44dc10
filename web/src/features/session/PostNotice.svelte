<!-- Puts a notice into the page's NoticeSlot while it is mounted, or shows it in place if the page
     has no slot. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { sheets } from '$lib/ui/sheets.svelte';
  import NoticeLine from './NoticeLine.svelte';
  import type { Notice } from './notices';
  import { posted } from './posted-notices';

  let notice: Notice = $props();

  // The slot gets a copy: it can update before the block around this component is removed, when
  // the expressions of the props would throw.
  let copy = $state.raw<Notice>();
  $effect(() => {
    copy = { ...notice };
  });

  onMount(() => {
    const read = () => copy!;
    posted.add(read);
    return () => posted.delete(read);
  });
</script>

{#if !sheets.notices}<NoticeLine {notice} />{/if}
