<!-- An address that names a cell: makes it the cell at hand, and leads on to the place. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { cell as own } from '$lib/state/cell.svelte';
  import { self } from '$lib/state/me.svelte';
  import { go, router } from '$lib/browser/router.svelte';

  /** Where the addresses below `/chi-bo/:cell` lead. Released notices and bookmarks have them. */
  const PARTS = new Map([
    ['calendar', '/buoi-hop/lich'],
    ['permit', '/buoi-hop/truc-tuyen'],
    ['members', '/dang-vien'],
    ['above', '/thong-bao/cap-tren'],
    ['nhap', '/dang-vien/nhap'],
    ['phien-moi', '/buoi-hop/moi'],
  ]);

  function movedTo(
    cell: string,
    part: string,
    reader: { leads: boolean; administers: boolean },
  ): string {
    if (reader.leads) return PARTS.get(part) ?? '/buoi-hop';
    if (!reader.administers) return '/buoi-hop';
    if (part === 'nhap') return '/quan-tri?phan=list';
    return `/quan-tri/chi-bo/${encodeURIComponent(cell)}`;
  }

  let { cell, part }: { cell: string; part?: string } = $props();
  onMount(() => {
    const asked = part ?? new URLSearchParams(router.search).get('phan') ?? '';
    const leads = own.choose(cell) && own.leads;
    const administers = self.has('administrator') || self.has('body_administrator');
    go(movedTo(cell, asked, { leads, administers }), { replace: true });
  });
</script>
