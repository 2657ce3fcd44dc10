<!-- An agenda item's text to read, in large type. -->
<script lang="ts">
  import { t } from '$texts/vi/item-text';
  import DraftText from '$features/session/draft/DraftText.svelte';
  import type { EditedPart } from '$features/session/draft/editing';

  interface Props {
    parts: readonly EditedPart[];
    title?: string;
    presenter?: string;
  }
  let { parts, title, presenter }: Props = $props();
</script>

<DraftText {title} {parts}>
  {#snippet first()}
    {#if presenter}<p class="second">{t('presenter', { name: presenter })}</p>{/if}
    {#if !parts.length}<p>{t('none')}</p>{/if}
  {/snippet}
</DraftText>

<style>
  p {
    padding: 0 10px;
  }
</style>
