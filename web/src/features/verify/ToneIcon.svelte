<!-- The sign of a tone, so that colour is never the only one. -->
<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Info from '@lucide/svelte/icons/info';
  import SquareX from '@lucide/svelte/icons/square-x';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { Ground } from '$lib/api/types';

  let { tone, size = 20 }: { tone: Ground['tone']; size?: number } = $props();
  const ICONS = {
    good: CircleCheck,
    info: Info,
    open: Hourglass,
    doubt: TriangleAlert,
    bad: SquareX,
  };
  const Icon = $derived(ICONS[tone]);
</script>

<span class="tone-{tone}"><Icon {size} /></span>

<style>
  span {
    display: inline-flex;
    flex: none;
    color: var(--ink-2);
  }
  .tone-good {
    color: var(--ok);
  }
  .tone-doubt {
    color: var(--warn);
  }
  .tone-bad {
    color: var(--red-ink);
  }
</style>
