<!-- An address that names a cell: makes it the cell at hand, and leads on to the place. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { cell as own } from '$lib/state/cell.svelte';
  import { self } from '$lib/state/me.svelte';
  import { go, router } from '$lib/browser/router.svelte';
  import { movedTo } from './moved';

  let { cell, part }: { cell: string; part?: string } = $props();
  onMount(() => {
    const asked = part ?? new URLSearchParams(router.search).get('phan') ?? '';
    const leads = own.choose(cell) && own.leads;
    const administers = self.has('administrator') || self.has('body_administrator');
    go(movedTo(cell, asked, { leads, administers }), { replace: true });
  });
</script>
