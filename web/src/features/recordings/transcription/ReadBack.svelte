<!-- A sheet of earlier captions that does not scroll, for slow readers. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { captions } from '$texts/vi/captions';

  interface Props {
    label: string;
    lines: { id: string | number; name: string; text: string }[];
    fromEnd?: boolean;
    above?: Snippet;
    onclose: () => void;
  }
  let { label, lines, fromEnd = false, above, onclose }: Props = $props();
  const t = texts(captions);

  function place(end: HTMLElement) {
    if (fromEnd) requestAnimationFrame(() => end.scrollIntoView({ block: 'end' }));
  }
</script>

<Sheet {label} title apart {above} {onclose}>
  {#each lines as line, n (line.id)}
    <p class="said">
      {#if line.name !== lines[n - 1]?.name}<b>{line.name}:</b>{/if}
      {line.text}
      {#if 'late' in line && line.late}<i>({line.late})</i>{/if}
    </p>
  {/each}
  <p class="meta" {@attach place}>{t('machine')}</p>
</Sheet>

<style>
  .said {
    margin-bottom: 12px;
    font-size: 1.375rem;
    text-wrap: wrap;
  }
</style>
