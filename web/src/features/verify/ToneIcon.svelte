<!-- The sign of a tone, so that colour is never the only one. -->
<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleDashed from '@lucide/svelte/icons/circle-dashed';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Info from '@lucide/svelte/icons/info';
  import SquareX from '@lucide/svelte/icons/square-x';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { Ground } from '$lib/api/types';

  interface Props {
    tone: Ground['tone'];
    size?: number;
    /** Something is under way that may settle an open answer. */
    pending?: boolean;
  }
  let { tone, size = 20, pending = false }: Props = $props();
  const ICONS = {
    good: CircleCheck,
    info: Info,
    open: CircleDashed,
    doubt: TriangleAlert,
    bad: SquareX,
  };
  const Icon = $derived(pending && tone === 'open' ? Hourglass : ICONS[tone]);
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
