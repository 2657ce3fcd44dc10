<!-- On everybody's stage: the text of the item under way. -->
<script lang="ts">
  import { t } from '$texts/vi/item-text';
  import Scroll from '../console/Scroll.svelte';
  import type { ContentProps } from '../stage/content';
  import CurrentItemText from './CurrentItemText.svelte';

  let { live, passive = false }: ContentProps = $props();
</script>

<Scroll label={t('title')}><CurrentItemText {live} {passive} /></Scroll>
