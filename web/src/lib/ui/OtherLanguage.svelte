<!-- Switches to the other language, which it names in that language. -->
<script lang="ts">
  import { inEnglish, switchLanguage } from '$lib/i18n/language';
  import Button from './Button.svelte';

  const other = inEnglish ? 'vi' : 'en';
</script>

<div lang={other}>
  <Button small onclick={() => switchLanguage(other)}>
    {inEnglish ? 'Tiếng Việt' : 'English'}
  </Button>
</div>
