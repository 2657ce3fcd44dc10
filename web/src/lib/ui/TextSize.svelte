<!-- The button that steps through the sizes of `textSize`. -->
<script lang="ts">
  import ALargeSmall from '@lucide/svelte/icons/a-large-small';
  import { texts } from '$lib/i18n';
  import { textSize } from '$lib/browser/text-size.svelte';
  import { later } from '$texts/vi/ui-later';
  import ToolButton from './ToolButton.svelte';

  const t = texts(later);
</script>

<ToolButton onclick={() => textSize.next()}>
  <ALargeSmall size={22} />{t('textSize')}
  <span class="sr" aria-live="polite">
    {t('textSizeStep', { step: textSize.step, steps: textSize.steps })}
  </span>
</ToolButton>
