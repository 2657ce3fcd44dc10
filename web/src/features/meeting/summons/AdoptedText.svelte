<!-- An adopted resolution without its amendments' marks: its first points, and on a press all. -->
<script lang="ts">
  import type { components } from '$lib/api/schema';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/catch-up';
  import DraftText from '$features/session/draft/DraftText.svelte';

  const FIRST_POINTS = 2;

  let { draft }: { draft: components['schemas']['DraftShown'] } = $props();
  let isWhole = $state(false);
  const parts = $derived(
    draft.parts
      .filter((part) => part.change !== 'deleted')
      .map(({ id, kind, label, text, parent, rows }) => ({ id, kind, label, text, parent, rows })),
  );
  const first = $derived(parts.filter((part) => part.kind === 'point').slice(0, FIRST_POINTS));
</script>

{#if isWhole}
  <div tabindex="-1" data-focus><DraftText {parts} /></div>
{:else}
  {#each first as point (point.id)}<p>{point.label} {point.text}</p>{/each}
  {#if first.length < parts.length}
    <div class="more">
      <Button small kind="quiet" onclick={() => (isWhole = true)}>{t('whole')}</Button>
    </div>
  {/if}
{/if}

<style>
  p,
  .more {
    margin-top: 6px;
  }
</style>
